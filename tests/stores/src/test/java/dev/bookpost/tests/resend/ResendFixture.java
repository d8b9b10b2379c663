package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.resend.LossFilter;
import dev.bookpost.application.outbox.resend.LossSelection;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ResendResult;
import dev.bookpost.outbox.ResendResult.Outcome;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.store.StoreFixture;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An outbox that keeps contents for a week, its console, and the ways to lose an email. */
abstract class ResendFixture extends StoreFixture {

    static final String BOB = "bob@mail.example";
    static final Duration WEEK = Duration.ofDays(7);

    final ConsoleClient console =
            new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));

    static final LossSelection ALL = new LossSelection(EmailQuery.ANY, null, LossFilter.ANY, Instant.MAX);

    static final Duration DAY = Duration.ofDays(1);
    static final String OPERATOR = "me@shop.example";

    final LossConsole losses = new LossConsole(console);

    @Override
    protected MailOutboxBuilder builder() {
        return super.builder().keepContents(WEEK);
    }

    UUID send(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        return id;
    }

    void assertRefused(UUID id, Outcome why) {
        int queued = outbox.stats().pending();
        assertThat(outbox.resend(id)).isEqualTo(new ResendResult(why, null));
        assertThat(outbox.stats().pending()).isEqualTo(queued);
    }

    static MimeMessage message(String headers) throws MessagingException {
        return new StoredMessage(
                ("To: " + ANN + "\r\nSubject: Hello\r\n" + headers + "\r\n\r\nHello").getBytes(StandardCharsets.UTF_8));
    }

    UUID bounced(OutgoingEmail email) {
        return bounce(send(email));
    }

    UUID bounce(UUID id) {
        database.store.bounces().add(List.of(new NewBounce(id, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));
        return id;
    }

    /** Sends what is due, and returns the subjects in order. */
    List<String> deliver() {
        gateway.given().clear();
        outbox.sendDue();
        return sent().stream().map(MessageContent::subject).toList();
    }

    static OutgoingEmail inGroup(String subject) {
        return welcome(ANN).subject(subject).kind(subject).group("order-7");
    }

    /** Returns the use case, with a step that runs once in its transaction, after it has locked and read the email. */
    ResendEmailsUseCase interruptedBy(Runnable step) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        MailPreview preview = new MailPreview() {
            @Override
            public Optional<String> show(Mail mail, MailPreview.Part part) {
                return Optional.empty();
            }

            @Override
            public boolean canDecrypt(Mail mail) {
                if (isFirst.getAndSet(false)) {
                    step.run();
                }
                return true;
            }
        };
        return ResendEmailsUseCase.of(new Operations(database.store, new Operator("ann", true, true)), preview);
    }

    UUID bounced(String address, String subject, BounceType type, String status) {
        UUID id = send(welcome(address).subject(subject));
        database.store.bounces().add(List.of(new NewBounce(id, type, status, BounceDetails.NONE, true)));
        return id;
    }

    UUID die(UUID id) {
        return end(id, OutboxContract.ended(MailState.DEAD, Reason.REFUSED), new Reply(550, "550 No"));
    }

    String overview() {
        database.store.call(tx ->
                Optional.ofNullable(tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt()));
        return console.page("/");
    }

    /** Submits a form of the email's page. */
    OutboxConsole.Response submit(UUID id, String fields) {
        return console.post("/mails/" + id, ConsoleClient.hiddenFieldsOf(console.page("/mails/" + id)) + "&" + fields);
    }

    static String dayOf(Instant time) {
        return DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH).format(time.atZone(ZoneId.systemDefault()));
    }

    void addLosses(int emails) {
        UUID first = send(welcome(BOB).kind("news"));
        database.addHistory(emails - 1, "concat('reader', n, '@mail.example')");
        database.keepAllLike(first);
        database.bounceAllSent();
    }

    /** Leaves the data as a process of 0.10 would have written it. */
    void removeMarks() {
        Stream.of(database.resendTable("bounce"), database.historyTable())
                .forEach(table -> Jdbc.query(database.pool, "update " + table + " set settled = false"));
    }

    UUID report(UUID id, BounceType type, @Nullable String status, BounceDetails details) {
        database.store.bounces().add(List.of(new NewBounce(id, type, status, details, true)));
        return id;
    }
}
