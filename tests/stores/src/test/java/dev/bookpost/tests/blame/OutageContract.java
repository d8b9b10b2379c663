package dev.bookpost.tests.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The three promises with a real store, real adapters and replies that are on no list. The simulation checks the rules;
 * this checks that each store and provider gives them what they need.
 */
@Tag("slow")
@OnDatabases
public class OutageContract extends WaitContract {

    private static final Duration MOMENT = Duration.ofMillis(30);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    protected MockProvider smtp;
    private MockProvider fallback;

    @BeforeEach
    void startServers() {
        smtp = new MockProvider();
        fallback = new MockProvider();
    }

    @AfterEach
    void stopServers() throws IOException {
        outbox.close();
        smtp.close();
        fallback.close();
    }

    public static String urlOf(MockProvider server) {
        return "smtp://127.0.0.1:" + server.port() + "?security=none";
    }

    /** Returns a builder for the transport under test. */
    protected MailOutboxBuilder sendingTo(String url) {
        return TestOutboxes.builderFor(database.store)
                .url(url)
                .from("hello@shop.example")
                .retryDelay(MOMENT)
                .pollInterval(MOMENT);
    }

    private void use(MailOutboxBuilder builder) {
        outbox.close();
        outbox = builder.build();
    }

    private List<UUID> commit(int emails) {
        return IntStream.range(0, emails)
                .mapToObj(i -> commit(welcome(i + "@mail.example")))
                .toList();
    }

    private void await(List<UUID> ids, Predicate<TrackedMail> condition) {
        Eventually.within(PATIENCE, () -> ids.stream().map(this::status).allMatch(condition));
    }

    protected void assertSent(List<UUID> ids) {
        await(ids, mail -> mail.state() == MailState.SENT || mail.state() == MailState.DEAD);
        assertThat(ids).allMatch(id -> status(id).state() == MailState.SENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_sender_that_fails_at_mail_holds_no_other(boolean isEncrypted) {
        smtp.script = (stage, sender) -> stage.equals("MAIL") && sender.startsWith("bad") ? "451 4.3.0 Glorp" : null;
        use(isEncrypted ? sendingTo(urlOf(smtp)).secretKey("k".repeat(40)) : sendingTo(urlOf(smtp)));
        List<UUID> blocked = IntStream.range(0, 10)
                .mapToObj(i -> commit(welcome(ANN).envelopeFrom("bad@shop.example")))
                .toList();
        List<UUID> others = commit(10);

        outbox.start();

        assertSent(others);
        await(blocked, mail -> !mail.log().isEmpty());
        assertThat(others).allMatch(id -> status(id).log().size() == 1, "were never held");
        assertThat(blocked).allMatch(id -> status(id).attempts() == 0);
    }

    @Test
    void the_siblings_of_one_refused_message_die_after_three_attempts() {
        smtp.answer("DOT", "554 Glorp");
        use(sendingTo(urlOf(smtp)).fallbackUrl(urlOf(fallback)));
        commit(welcome(ANN)
                .cc("Bob@mail.example")
                .cc("cat@mail.example")
                .bcc("dan@mail.example")
                .bcc("eve@mail.example"));

        outbox.start();

        Eventually.within(PATIENCE, () -> outbox.stats().dead() == 5);
        assertThat(outbox.list(Set.of(MailState.DEAD), null, 10).items())
                .allMatch(mail -> mail.log().size() == 3);
        assertThat(fallback.accepted).isEmpty();
    }

    @Tag("full")
    @Tag("databases")
    @ParameterizedTest
    @CsvSource({"MAIL, 451 Glorp", "MAIL, 550 Glorp", "DOT, 450 Glorp", "DOT, 554 Glorp"})
    void a_refusal_of_every_email_by_smtp_moves_them_to_the_fallback(String stage, String reply) {
        smtp.answer(stage, reply);

        assertFailsOver(urlOf(smtp));
    }

    @Tag("full")
    @Tag("databases")
    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void a_refusal_of_every_email_by_an_api_moves_them_to_the_fallback(String provider) {
        try (StandIn api = StandIn.of(provider)) {
            api.always(new StandIn.Response(418, "{\"name\": \"glorp\", \"ErrorCode\": 9999, \"__type\": \"Glorp\"}"));

            assertFailsOver(api.url());
        }
    }

    protected void assertFailsOver(String url) {
        use(sendingTo(url).fallbackUrl(urlOf(fallback)));
        List<UUID> ids = commit(30);

        outbox.start();

        assertSent(ids);
        assertThat(fallback.recipients()).hasSize(30).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void server_errors_kill_nothing(String provider) {
        try (StandIn api = StandIn.of(provider)) {
            api.always(new StandIn.Response(500, ""));
            use(sendingTo(api.url()));
            List<UUID> ids = commit(10);

            outbox.start();
            await(
                    ids,
                    mail -> mail.state() == MailState.DEAD
                            || (mail.state() == MailState.PENDING && !mail.log().isEmpty()));
            api.always(StandIn.Behaviour.ACCEPT);
            outbox.resume(); // instead of waiting for the next probe

            assertSent(ids);
            assertThat(api.accepted()).hasSize(10);
        }
    }

    @ParameterizedTest
    @CsvSource({"421 4.3.0 Temporary System Problem, false", "554 Account locked, true"})
    void a_lone_email_outlives_three_refusals(String reply, boolean hasRetryFor) {
        smtp.answer("DOT", reply);
        use(hasRetryFor ? sendingTo(urlOf(smtp)).retryFor(Duration.ofDays(3)) : sendingTo(urlOf(smtp)));
        List<UUID> lone = commit(1);
        outbox.start();

        await(lone, mail -> mail.log().size() >= 3);
        smtp.script = (stage, argument) -> null;

        assertSent(lone);
        assertThat(status(lone.getFirst()).attempts()).isZero();
    }

    @Test
    void an_email_that_the_fallback_refuses_for_good_is_sent_by_the_primary() {
        smtp.answer("DOT", "451 4.3.0 Temporary System Problem");
        fallback.answer("DOT", "552 5.3.4 Too big");
        use(sendingTo(urlOf(smtp)).fallbackUrl(urlOf(fallback)));
        List<UUID> lone = commit(1);
        outbox.start();

        await(
                lone,
                mail -> mail.log().stream().anyMatch(line -> line.text().startsWith("Refused by the fallback: 552")));
        smtp.script = (stage, argument) -> null;

        assertSent(lone);
    }

    /**
     * No email returns by its own timer, so the order of events is always the same: all are held, the quota is freed,
     * and one reset probes. {@code RecoveryOrderSimulationTest} covers emails that are claimed during the probe.
     */
    @Test
    protected void resets_take_freed_quota_before_a_newsletter() {
        AtomicInteger free = new AtomicInteger();
        List<UUID> waiting = queueNewsletterAndResetsWithoutQuota(free);
        waiting.forEach(id -> Eventually.within(PATIENCE, () -> database.prolongHold(id)));

        free.set(3);
        database.wake(waiting.getLast());

        Eventually.within(PATIENCE, () -> smtp.accepted.size() == 3);
        assertThat(smtp.recipients()).allMatch(recipient -> recipient.endsWith("@mail.example"));
    }

    /** Returns 20 bulk emails and three resets, which wait until the caller raises the free quota. */
    protected List<UUID> queueNewsletterAndResetsWithoutQuota(AtomicInteger free) {
        smtp.script = (stage, argument) -> stage.equals("RCPT") && free.getAndUpdate(n -> Math.max(0, n - 1)) == 0
                ? "550 5.4.5 Daily user sending limit exceeded"
                : null;
        use(sendingTo(urlOf(smtp)).connections(1));
        List<UUID> newsletter = IntStream.range(0, 20)
                .mapToObj(i -> commit(welcome(i + "@news.example").bulk()))
                .toList();
        outbox.start();
        await(newsletter, mail -> mail.log().stream().anyMatch(Attempt::recordsNoAttempt));
        List<UUID> resets = commit(3);
        await(resets, mail -> mail.log().stream().anyMatch(Attempt::recordsNoAttempt));
        return Stream.concat(newsletter.stream(), resets.stream()).toList();
    }

    @Test
    void with_retry_for_a_refusal_whose_second_line_says_to_try_later_is_retried() {
        smtp.answer("RCPT", "550-Requested action not taken: mailbox unavailable\r\n550 Try again later");
        use(sendingTo(urlOf(smtp)).retryFor(Duration.ofDays(3)));
        List<UUID> lone = commit(1);
        outbox.start();

        await(lone, mail -> !mail.log().isEmpty());
        smtp.script = (stage, argument) -> null;

        assertSent(lone);
    }

    @Test
    void four_days_without_a_process_do_not_use_up_an_emails_last_try() {
        smtp.answer("DOT", "421 4.3.0 Temporary System Problem");
        use(TestOutboxes.builderFor(database.store).url(urlOf(smtp)).from("hello@shop.example"));
        UUID id = commit(1).getFirst();
        outbox.sendDue();
        database.passTime(Duration.ofDays(4));
        database.backdate("failing_since", Duration.ofDays(4));

        outbox.sendDue();

        assertThat(smtp.uploads).hasSize(2);
        assertThat(status(id).state()).isEqualTo(MailState.PENDING);
    }

    @Test
    void an_unknown_refusal_moves_every_email_to_the_fallback() {
        smtp.answer("DOT", "554 Glorp");

        assertFailsOver(urlOf(smtp));
    }
}
