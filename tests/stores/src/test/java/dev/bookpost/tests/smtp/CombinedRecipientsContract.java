package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copies of a message share an SMTP transaction if that is asked for, and still have their own results. */
@OnDatabases(slowOn = Dbms.H2)
class CombinedRecipientsContract extends StoreFixture {

    private static final Duration MOMENT = Duration.ofMillis(30);
    private static final String BCC = "bcc2@mail.example";

    private MockProvider smtp;

    @BeforeEach
    void startServer() {
        smtp = new MockProvider();
        use(combining(""));
    }

    @AfterEach
    void stopServer() throws IOException {
        outbox.close();
        smtp.close();
    }

    private MailOutboxBuilder combining(String urlOptions) {
        return TestOutboxes.builderFor(database.store)
                .url(OutageContract.urlOf(smtp) + urlOptions)
                .from("hello@shop.example")
                .combineRecipients(true)
                .retryDelay(MOMENT)
                .pollInterval(MOMENT);
    }

    private void use(MailOutboxBuilder builder) {
        outbox.close();
        outbox = builder.build();
    }

    private static OutgoingEmail toMany(int recipients) {
        OutgoingEmail email = welcome(ANN);
        IntStream.range(1, recipients).forEach(i -> email.bcc("bcc" + i + "@mail.example"));
        return email;
    }

    private List<TrackedMail> all() {
        return outbox.list(EnumSet.allOf(MailState.class), null, 200).items();
    }

    private TrackedMail to(String recipient) {
        return all().stream()
                .filter(mail -> mail.recipient().equals(recipient))
                .findFirst()
                .orElseThrow();
    }

    private void sendAll() {
        outbox.start();
        Eventually.until(() -> outbox.list(EnumSet.of(MailState.PENDING, MailState.SENDING), null, 1)
                .items()
                .isEmpty());
    }

    private long messages() {
        return smtp.acceptedMessages.get();
    }

    private Stream<String> messageIds() {
        return smtp.uploads.stream()
                .map(source -> source.replaceFirst("(?s).*Message-ID:\\s*(<.*?>).*", "$1"))
                .distinct();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_hundred_recipients_take_five_messages_that_name_no_bcc(boolean isEncrypted) {
        use(isEncrypted ? combining("").secretKey("k".repeat(40)).pipelining(false) : combining(""));
        commit(toMany(100));

        sendAll();

        assertThat(smtp.recipients()).hasSize(100).doesNotHaveDuplicates();
        assertThat(messages()).isEqualTo(5);
        assertThat(smtp.accepted).noneMatch(message -> message.source().matches("(?is).*bcc(:|\\d+@).*"));
        assertThat(all()).hasSize(100).allMatch(mail -> mail.state() == MailState.SENT);
    }

    @ParameterizedTest
    @CsvSource({
        "ann@mail.example,  550 5.1.1 Unknown, NO_SUCH_ADDRESS",
        "bcc2@mail.example, 550 5.1.1 Unknown, NO_SUCH_ADDRESS",
        "bcc2@mail.example, 552 5.2.2 Full,    REFUSED",
        "bcc2@mail.example, 452 4.2.2 Full,    ATTEMPTS",
        "bcc2@mail.example, 421 4.2.1 Closing, GIVEN_UP",
        "bcc2@mail.example, hello,             ATTEMPTS"
    })
    void a_refused_recipient_ends_as_it_would_alone(String refused, String reply, Reason reason) {
        if (reason == Reason.GIVEN_UP) { // a server that blames itself would be retried for three days
            use(combining("").retryFor(MOMENT));
        }
        smtp.script = (stage, recipient) -> stage.equals("RCPT") && recipient.equals(refused) ? reply : null;
        commit(toMany(5));

        sendAll();

        assertThat(to(refused).reason()).isEqualTo(reason);
        assertThat(smtp.recipients()).hasSize(4).doesNotHaveDuplicates().doesNotContain(refused);
        assertThat(all())
                .filteredOn(mail -> mail.state() == MailState.SENT)
                .hasSize(4)
                .allMatch(mail -> mail.log().size() == 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "552 5.2.3 Message length exceeds the recipient's limit",
                "554 Message rejected: Email address is not verified: " + BCC,
                "550 5.7.1 Refused by a recipient's filter"
            })
    void a_message_that_is_refused_for_one_recipient_costs_the_others_nothing(String reply) {
        AtomicBoolean isIncluded = new AtomicBoolean();
        use(combining("").connections(1));
        smtp.script = (stage, argument) -> {
            isIncluded.set(!stage.equals("MAIL") && (isIncluded.get() || argument.equals(BCC)));
            return stage.equals("DOT") && isIncluded.get() ? reply : null;
        };
        commit(toMany(4));

        sendAll();

        assertThat(to(BCC).state()).isEqualTo(MailState.DEAD);
        assertThat(all())
                .filteredOn(mail -> mail.state() == MailState.SENT)
                .hasSize(3)
                .allMatch(mail -> mail.log().size() == 1);
    }

    @Test
    void a_low_rate_limit_does_not_keep_copies_apart() {
        use(combining("").maxPerSecond(1));
        commit(toMany(7));

        sendAll();

        assertThat(smtp.recipients()).hasSize(7).doesNotHaveDuplicates();
        assertThat(messages()).isEqualTo(1);
    }

    @Test
    void recipients_beyond_the_servers_limit_take_another_transaction() {
        AtomicInteger taken = new AtomicInteger();
        use(combining("").connections(1));
        smtp.script = (stage, argument) -> {
            taken.set(stage.equals("MAIL") ? 0 : taken.get());
            return stage.equals("RCPT") && taken.incrementAndGet() > 4 ? "452 4.5.3 Too many recipients" : null;
        };
        commit(toMany(12));

        sendAll();

        assertThat(smtp.recipients()).hasSize(12).doesNotHaveDuplicates();
        assertThat(messages()).isEqualTo(3);
        assertThat(all()).allMatch(mail -> mail.log().size() == 1);
    }

    @Test
    void a_server_that_also_limits_errors_still_gets_combined_messages() {
        AtomicInteger offered = new AtomicInteger();
        use(combining("").connections(1));
        smtp.script = (stage, argument) -> {
            offered.set(stage.equals("MAIL") ? 0 : offered.get());
            if (!stage.equals("RCPT") || offered.incrementAndGet() <= 4) {
                return null;
            }
            return offered.get() <= 7 ? "452 4.5.3 Too many recipients" : "421 4.7.0 Too many errors";
        };
        commit(toMany(12));

        sendAll();

        assertThat(smtp.recipients()).hasSize(12).doesNotHaveDuplicates();
        assertThat(messages()).isEqualTo(3);
    }

    @Test
    void a_lost_reply_makes_all_uncertain_and_each_is_retried_alone() {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        smtp.script = (stage, argument) -> {
            if (stage.equals("DOT") && isFirst.getAndSet(false)) {
                throw new InterruptedException("closes the connection");
            }
            return null;
        };
        commit(toMany(5));

        sendAll();

        assertThat(all()).hasSize(5).allMatch(mail -> mail.state() == MailState.SENT && mail.uncertain());
        assertThat(messageIds()).hasSize(1);
        assertThat(messages()).isEqualTo(5);
    }

    @Test
    void identical_messages_keep_their_own_ids() {
        commit(toMany(2));
        commit(toMany(3));
        sendAll();

        assertThat(smtp.accepted)
                .filteredOn(copy -> copy.source().equals(sourceFor(BCC)))
                .hasSize(3);
        assertThat(messageIds()).hasSize(2);
    }

    private String sourceFor(String recipient) {
        return smtp.accepted.get(smtp.recipients().indexOf(recipient)).source();
    }

    @Test
    void an_erased_recipient_and_one_off_the_allow_list_are_left_out() {
        use(combining("").allowedRecipients(ANN, "bcc1@mail.example", BCC));
        commit(toMany(4));
        outbox.erase(BCC);

        sendAll();

        assertThat(smtp.recipients()).containsExactly(ANN, "bcc1@mail.example");
        assertThat(messages()).isEqualTo(1);
    }

    @Test
    void a_bounce_is_recorded_for_its_recipient_and_suppresses_nothing() throws IOException {
        commit(toMany(3));
        sendAll();

        for (String recipient : List.of(BCC, ANN, "stranger@mail.example")) {
            String bounce = """
                    From: MAILER-DAEMON@mail.example
                    Content-Type: multipart/report; report-type=delivery-status; boundary=b

                    --b
                    Content-Type: message/delivery-status

                    Final-Recipient: rfc822; %s
                    Action: failed
                    Status: 5.1.1

                    --b
                    Content-Type: message/rfc822

                    %s
                    --b--
                    """.formatted(recipient, smtp.accepted.getFirst().source());
            outbox.readBounce(new ByteArrayInputStream(bounce.getBytes(UTF_8)));
        }

        assertThat(all())
                .filteredOn(mail -> mail.bounce() != null)
                .allMatch(mail -> mail.bounce().type() == BounceType.SOFT
                        && mail.bounce().status().equals("5.1.1"))
                .extracting(TrackedMail::recipient)
                .containsExactlyInAnyOrder(ANN, BCC);
        assertThat(outbox.suppressions(null, 10).items()).isEmpty();
    }

    @Test
    void emails_that_only_look_alike_are_not_combined() {
        commit(welcome(ANN).attach("To", "text/plain", new byte[1]));
        commit(welcome(BCC).attach("To", "text/plain", new byte[1]));
        commit(toMany(2).subject("Grouped").group("group"));
        commit(toMany(2).subject("Twice"));
        commit(toMany(2).subject("Twice"));
        commit(welcome(ANN).subject("Senders").cc("cat@mail.example").envelopeFrom("one@shop.example"));
        commit(welcome(ANN).subject("Senders").cc("cat@mail.example").bcc(BCC).envelopeFrom("two@shop.example"));

        sendAll();

        assertThat(smtp.accepted).hasSize(13);
        assertThat(messages()).isEqualTo(8);
        assertThat(messageIds()).hasSize(7); // one for each enqueue
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void providers_that_tag_each_email_get_separate_copies(String provider) {
        use(combining("&provider=" + provider));
        commit(toMany(3));

        sendAll();

        assertThat(messages()).isEqualTo(3);
    }
}
