package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.tests.outbox.OverlappingTransactions.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Extend this JUnit class to test your own {@link OutboxRepository}. Each test must start with an empty outbox. Some
 * tests open two transactions on different threads. The second may skip locked emails, wait for the first, or run again.
 */
public abstract class OutboxContract {

    public static final Duration MINUTE = Duration.ofMinutes(1);

    public record Greeting(String name) {}

    protected abstract OutboxTransactions outbox();

    protected abstract void add(NewMail mail);

    protected abstract void passTime(Duration time);

    @Test
    void the_longest_due_leave_first_and_later_ones_not_at_all() {
        add(greeting("first", null));
        passTime(MINUTE);
        add(greeting("second", null));
        add(greeting("third", null));
        assertThat(lockDue(2)).extracting(Mail::kind).containsExactly("first", "second");

        save(lockDue(10), waiting(MINUTE));
        assertThat(lockDue(10)).isEmpty();
        passTime(MINUTE);
        assertThat(lockDue(10)).hasSize(3);
    }

    @Test
    void bulk_emails_come_last_but_keep_their_place_in_a_group() {
        add(greeting("bulk", "group").asBulk());
        add(greeting("behind the bulk one", "group"));
        add(greeting("urgent", null));

        assertThat(lockDue(10)).extracting(Mail::kind).containsExactly("urgent", "bulk");
    }

    @Test
    void mails_of_a_group_leave_one_after_another_and_a_dead_one_holds_up_nobody() {
        add(greeting("first", "group"));
        add(greeting("second", "group"));
        List<Mail> first = lockDue(10);
        assertThat(first).extracting(Mail::kind).containsExactly("first");
        save(first, leased(UUID.randomUUID()));
        assertThat(lockDue(10)).isEmpty();

        save(first, ended(MailState.DEAD, Reason.REFUSED));
        assertThat(lockDue(10)).extracting(Mail::kind).containsExactly("second");
    }

    @Test
    void a_mail_is_lost_when_its_lease_has_ended() {
        add(greeting("lost", null));
        UUID lease = UUID.randomUUID();
        List<Mail> mails = lockDue(10);
        save(mails, leased(lease));
        assertThat(lockDue(10)).isEmpty();
        assertThat(lockAbandoned()).isEmpty();

        passTime(MINUTE);
        assertThat(lockDue(10)).isEmpty();
        assertThat(lockAbandoned().orElseThrow().progress().lease()).isEqualTo(lease);
    }

    @Test
    void a_published_mail_waits_for_its_record_but_not_for_ever() {
        add(greeting("published", null));
        List<Mail> mails = lockDue(10);
        save(mails, new MailProgress(MailState.PUBLISHED, null, null, MINUTE, 0, null, false));
        assertThat(lockDue(10)).isEmpty();
        assertThat(lockPublished(mails, UUID.randomUUID())).hasSize(1); // by an old record too
        passTime(MINUTE);
        assertThat(lockDue(10)).hasSize(1);
    }

    @Test
    void a_record_takes_a_mail_out_of_the_hands_of_its_publisher_only() {
        add(greeting("being published", null));
        UUID publisher = UUID.randomUUID();
        List<Mail> mails = lockDue(10);
        save(mails, leased(publisher));
        assertThat(lockPublished(mails, publisher)).hasSize(1);

        save(mails, leased(UUID.randomUUID()));
        assertThat(lockPublished(mails, publisher)).isEmpty();
        assertThat(findPublished(mails, publisher)).isEmpty();
    }

    @Test
    void only_the_present_lease_is_told() {
        add(greeting("claimed twice", null));
        List<Mail> mails = lockDue(10);
        UUID second = UUID.randomUUID();
        save(mails, leased(UUID.randomUUID()));
        save(mails, leased(second));
        List<UUID> ids = mails.stream().map(Mail::id).toList();
        assertThat(lockLeased(ids)).isEqualTo(Map.of(ids.getFirst(), second));

        save(mails, waiting(Duration.ZERO));
        assertThat(lockLeased(ids)).isEmpty();
    }

    @Test
    void progress_and_the_latest_attempts_are_kept() {
        add(greeting("rejected", null));
        Instant since = Instant.parse("2026-12-17T09:00:00Z");
        MailProgress progress = new MailProgress(MailState.PENDING, null, null, Duration.ZERO, 2, since, true);
        for (int attempt = 1; attempt <= 12; attempt++) {
            int number = attempt;
            saveEach(lockDue(10).stream()
                    .map(mail -> mail.with(progress, new Reply(450, "450 no. " + number)))
                    .toList());
        }
        Mail mail = lockDue(10).getFirst();
        assertThat(mail.progress()).isEqualTo(progress);
        assertThat(mail.log()).hasSize(10);
        assertThat(mail.log().getLast().text()).isEqualTo("450 no. 12");
        assertThat(mail.log().getLast().code()).isEqualTo(450);
    }

    @Test
    void an_address_that_does_not_exist_is_known_to_all_later_mails() {
        add(greeting("first", null));
        add(greeting("second", null));
        List<Mail> mails = lockDue(10);
        assertThat(mails).extracting(Mail::suppressed).containsExactly(false, false);
        saveAsSentToNobody(mails);

        add(greeting("third", null));
        assertThat(lockDue(10)).extracting(Mail::suppressed).containsExactly(true);
    }

    @Test
    void what_fails_changes_nothing() {
        add(greeting("kept", null));
        assertThatThrownBy(() -> outbox().call(tx -> {
                    tx.save(tx.lockDue(10).stream()
                            .map(mail -> mail.with(ended(MailState.SENT, null)))
                            .toList());
                    throw new IllegalStateException("after the change");
                }))
                .hasMessage("after the change");
        assertThat(lockDue(10)).hasSize(1);
    }

    @Test
    void concurrent_claims_take_a_due_email_once() {
        add(greeting("due", null));

        assertThat(claimConcurrently(tx -> tx.lockDue(10))).containsExactly("due");
    }

    @Test
    void concurrent_claims_take_only_the_first_email_of_a_group() {
        add(greeting("first", "group"));
        add(greeting("second", "group"));

        assertThat(claimConcurrently(tx -> tx.lockDue(10))).containsExactly("first");
    }

    @Test
    void concurrent_claims_take_an_abandoned_email_once() {
        add(greeting("abandoned", null));
        save(lockDue(10), leased(UUID.randomUUID()));
        passTime(MINUTE);

        assertThat(claimConcurrently(tx -> tx.lockAbandoned().stream().toList()))
                .containsExactly("abandoned");
    }

    @Test
    void concurrent_claims_take_a_published_email_once() {
        add(greeting("published", null));
        List<Mail> emails = lockDue(10);
        save(emails, new MailProgress(MailState.PUBLISHED, null, null, MINUTE, 0, null, false));
        Map<UUID, UUID> records = records(emails, UUID.randomUUID());

        assertThat(claimConcurrently(tx -> tx.lockPublished(records, 10))).containsExactly("published");
    }

    @Test
    void an_email_is_not_taken_over_while_its_result_is_written() {
        add(greeting("late", null));
        UUID lease = UUID.randomUUID();
        List<Mail> emails = lockDue(10);
        save(emails, leased(lease));
        passTime(MINUTE);
        List<UUID> ids = List.of(emails.getFirst().id());

        Change settle = new Change(
                outbox(),
                tx -> tx.lockLeased(ids).containsValue(lease) ? emails : List.of(),
                ended(MailState.SENT, null));
        assertThat(OverlappingTransactions.run(
                        settle, claim(tx -> tx.lockAbandoned().stream().toList())))
                .as("changes by the sender and by the process that takes over")
                .hasSize(1);
    }

    /** Returns the kind of each email that either of two overlapping transactions leased. */
    private List<String> claimConcurrently(Function<OutboxRepository, List<Mail>> lock) {
        return OverlappingTransactions.run(claim(lock), claim(lock)).stream()
                .map(Mail::kind)
                .toList();
    }

    private Change claim(Function<OutboxRepository, List<Mail>> lock) {
        return new Change(outbox(), lock, leased(UUID.randomUUID()));
    }

    public static NewMail greeting(String kind, String group) {
        return new NewMail(
                kind,
                UUID.randomUUID(),
                group,
                new EmailAddress("minji@mail.example"),
                Locale.KOREAN,
                new Greeting("민지"),
                null,
                null);
    }

    public static MailProgress waiting(Duration delay) {
        return new MailProgress(MailState.PENDING, null, null, delay, 0, null, false);
    }

    public static MailProgress leased(UUID lease) {
        return new MailProgress(MailState.SENDING, null, lease, MINUTE, 0, null, false);
    }

    public static MailProgress ended(MailState state, Reason reason) {
        return new MailProgress(state, reason, null, Duration.ZERO, 0, null, false);
    }

    protected List<Mail> lockDue(int limit) {
        return outbox().call(tx -> tx.lockDue(limit));
    }

    protected Optional<Mail> lockAbandoned() {
        return outbox().call(OutboxRepository::lockAbandoned);
    }

    protected List<Mail> lockPublished(List<Mail> mails, UUID lease) {
        return outbox().call(tx -> tx.lockPublished(records(mails, lease), 10));
    }

    protected Set<UUID> findPublished(List<Mail> mails, UUID lease) {
        return outbox().call(tx -> tx.findPublished(records(mails, lease)));
    }

    private static Map<UUID, UUID> records(List<Mail> mails, UUID lease) {
        return mails.stream().collect(Collectors.toMap(Mail::id, mail -> lease));
    }

    private Map<UUID, UUID> lockLeased(List<UUID> ids) {
        return outbox().call(tx -> tx.lockLeased(ids));
    }

    protected void save(List<Mail> mails, MailProgress progress) {
        saveEach(mails.stream().map(mail -> mail.with(progress)).toList());
    }

    protected void saveAsSentToNobody(List<Mail> mails) {
        MailProgress dead = ended(MailState.DEAD, Reason.NO_SUCH_ADDRESS);
        saveEach(mails.stream()
                .map(mail -> mail.with(dead, new Reply(550, "550 5.1.1 no such user")))
                .toList());
    }

    private void saveEach(List<Mail> mails) {
        outbox().call(tx -> {
            tx.save(mails);
            return null;
        });
    }
}
