package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** The test kit's contract for claims and leases, on a store of the library. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnDatabases
class ClaimContract extends OutboxContract {

    private StoreUnderTest database;

    @Parameter
    Dbms dbms;

    String createDatabase() {
        return dbms.createLibraryDatabase();
    }

    @BeforeParameterizedClassInvocation
    void create() {
        database = new StoreUnderTest(createDatabase());
    }

    @BeforeEach
    void empty() {
        database.empty();
    }

    @AfterParameterizedClassInvocation
    void drop() {
        database.close();
    }

    @Override
    protected OutboxTransactions outbox() {
        return database.store;
    }

    @Override
    protected void add(NewMail mail) {
        add(mail, NewMail.VERSION, "{}");
    }

    private UUID add(NewMail mail, int version, String contents) {
        MessageContent unused = new MessageContent(null, null, null, "", "", null, List.of(), List.of(), null);
        NewMessage message = new NewMessage(
                mail.recipient(),
                unused,
                mail.kind(),
                null,
                mail.group(),
                mail.dueAt(),
                mail.expiresAt(),
                null,
                mail.bulk());
        try (Connection connection = Jdbc.begin(database.pool)) {
            UUID id = database.store.add(
                    connection,
                    new SiblingEmails(List.of(new EncodedEmail(message, version, () -> contents, "{}", null)), null));
            connection.commit();
            return id;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected void passTime(Duration time) {
        database.passTime(time);
    }

    @Test
    void a_claim_goes_past_the_emails_that_another_is_taking() {
        IntStream.range(0, 8).forEach(number -> add(greeting("no. " + number, null)));

        List<Mail> second = outbox().call(first -> {
            first.lockDue(5);
            return lockDue(2);
        });

        assertThat(second).extracting(Mail::kind).containsExactly("no. 5", "no. 6");
    }

    @Test
    void an_abandoned_urgent_email_goes_before_a_bulk_one() {
        add(greeting("bulk", null).asBulk());
        save(lockDue(1), leased(UUID.randomUUID()));
        add(greeting("urgent", null));
        save(lockDue(1), leased(UUID.randomUUID()));
        passTime(Duration.ofHours(1));

        List<String> kinds = outbox().call(first -> List.of(
                first.lockAbandoned().orElseThrow().kind(),
                lockAbandoned().orElseThrow().kind()));

        assertThat(kinds).containsExactly("urgent", "bulk");
    }

    @Test
    void emails_that_are_too_new_or_at_a_busy_domain_are_left() {
        add(greeting("too new", null), NewMail.VERSION + 1, "{}");
        add(greeting("known", null));

        assertThat(skipping("mail.example")).isEmpty();
        assertThat(skipping("ail.example")).extracting(Mail::kind).containsExactly("known");
    }

    private List<Mail> skipping(String domain) {
        return outbox().call(tx -> tx.skippingDomains(Set.of(domain)).lockDue(10));
    }

    @Test
    void large_contents_are_loaded_only_when_they_are_admitted() {
        String large = "{\"text\": \"" + "x".repeat(40_000) + "\"}";
        Map<UUID, ClaimLimits.Admission> answers = new HashMap<>();
        for (ClaimLimits.Admission answer : ClaimLimits.Admission.values()) {
            answers.put(add(greeting(answer.name(), null), NewMail.VERSION, large), answer);
        }
        UUID skipped = add(greeting("skipped", null), NewMail.VERSION, "{}");
        add(greeting("small", null));

        assertThat(within(new Limits(Set.of(skipped), Integer.MAX_VALUE, answers)))
                .extracting(Mail::kind, Mail::contents)
                .containsExactly(tuple("LOAD", large), tuple("TOO_LARGE", ""), tuple("small", "{}"));
        assertThat(within(new Limits(Set.of(), 39_000, answers)))
                .extracting(Mail::kind)
                .containsExactly("skipped", "small");
    }

    private record Limits(Set<UUID> skippedIds, int maxBytes, Map<UUID, Admission> answers) implements ClaimLimits {

        @Override
        public Admission admit(UUID id, long bytes) {
            return answers.get(id);
        }
    }

    private List<Mail> within(ClaimLimits limits) {
        return outbox().call(tx -> tx.within(limits).lockDue(10));
    }

    @Test
    void a_lease_is_revoked_when_its_email_has_another_or_none() {
        Stream.of("kept", "taken over", "sent").forEach(kind -> add(greeting(kind, null)));
        List<Mail> mails = lockDue(10);
        UUID lease = UUID.randomUUID();
        save(mails, leased(lease));
        save(mails.subList(1, 2), leased(UUID.randomUUID()));
        save(mails.subList(2, 3), ended(MailState.SENT, null));
        Map<UUID, UUID> leases = mails.stream().collect(Collectors.toMap(Mail::id, mail -> lease));

        Set<UUID> revoked = outbox().call(tx -> tx.findRevoked(leases));

        assertThat(revoked)
                .containsExactlyInAnyOrder(mails.get(1).id(), mails.get(2).id());
    }

    @Test
    void each_published_email_keeps_its_own_position_and_log() {
        add(greeting("a", null));
        add(greeting("b", null));
        MailProgress published = new MailProgress(MailState.PUBLISHED, null, null, Duration.ZERO, 0, null, false);
        outbox().call(tx -> {
            tx.save(tx.lockDue(10).stream()
                    .map(mail ->
                            mail.publishedAt("at " + mail.kind()).with(published, new Reply(0, "답 " + mail.kind())))
                    .toList());
            return null;
        });
        outbox().call(tx -> {
            tx.keepPublished(tx.lockDue(10), MINUTE);
            return null;
        });
        assertThat(lockDue(10)).isEmpty();
        assertThat(database.store.stats().published()).isEqualTo(2);

        passTime(MINUTE);

        assertThat(lockDue(10))
                .extracting(
                        mail -> mail.publication().position(),
                        mail -> mail.log().getLast().text())
                .containsExactly(tuple("at a", "답 a"), tuple("at b", "답 b"));
    }

    @Test
    void an_email_can_be_deleted_without_history() {
        UUID id = add(greeting("unwritable", null), NewMail.VERSION, "{}");

        boolean deleted = outbox().call(tx -> tx.deleteWithoutHistory(id));

        assertThat(deleted).isTrue();
        assertThat(database.store.find(id)).isEmpty();
    }
}
