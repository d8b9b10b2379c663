package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.domain.outbox.store.RecipientTally;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Whose fault a failed write is, on a simulated clock. SENDING stands for the claim, and SENT for the result. */
@Tag("slow")
class DatabaseOrRowTest {

    private static final String BAD = "bad@mail.example";
    private static final MailRules RULES = new MailRules(Duration.ofDays(1), 3, Duration.ofMinutes(1));

    private final InMemoryOutbox store = new InMemoryOutbox();
    private final List<SendResult> results = new ArrayList<>();
    private final List<UUID> sent = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private Predicate<Mail> isRefused = mail -> false;
    private String sqlState = "ZZ123";
    private Duration failsAfter = Duration.ZERO;
    private int failedRounds;

    private final OutboxTransactions transactions = new OutboxTransactions() {
        @Override
        public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
            return Optional.empty();
        }

        @Override
        public <R> R call(Function<OutboxRepository, R> work) {
            return store.call(_ -> work.apply(new Refusing(Set.of())));
        }
    };
    private final DispatchObserver nobody = new DispatchObserver() {};
    private final ClaimEmailsUseCase claim = new ClaimEmailsUseCase(
            transactions, ClaimSource.QUEUE, RULES, nobody, () -> new MemoryBudget(1 << 30), () -> now.toNanos());
    private final SettleEmailsUseCase settle = new SettleEmailsUseCase(transactions, nobody, () -> now.toNanos());

    @ParameterizedTest
    @CsvSource({"SENDING, 1", "SENDING, 150", "SENT, 1", "SENT, 50"})
    void rows_that_fail_while_others_succeed_are_given_up(MailState write, int rows) {
        isRefused = mail -> mail.recipient().equals(BAD) && mail.progress().state() == write;
        List<UUID> bad = add(rows, BAD);
        List<UUID> good = add(30, "ann@mail.example");

        runFor(Duration.ofMinutes(3));

        assertThat(states(good)).containsOnly(MailState.SENT);
        assertThat(states(bad)).containsOnly(MailState.DEAD);
        assertThat(sent).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(names = {"SENDING", "SENT"})
    void a_write_that_fails_for_every_email_harms_none_however_long_it_lasts(MailState write) {
        isRefused = mail -> mail.progress().state() == write;
        List<UUID> ids = add(30, "ann@mail.example");
        runFor(Duration.ofMinutes(3));
        assertThat(failedRounds > 0).isEqualTo(write == MailState.SENDING);

        isRefused = mail -> false;
        runFor(Duration.ofSeconds(30));

        assertThat(states(ids)).containsOnly(MailState.SENT);
        assertThat(sent).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"SENDING, ZZ123, 10", "SENT, ZZ123, 10", "SENDING, 55P03, 0", "SENT, 40001, 0"})
    void a_row_that_waits_for_a_lock_is_never_at_fault(MailState write, String state, int seconds) {
        isRefused = mail -> mail.recipient().equals(BAD) && mail.progress().state() == write;
        sqlState = state;
        failsAfter = Duration.ofSeconds(seconds);
        List<UUID> waiting = add(1, BAD);
        for (int minute = 0; minute < 5; minute++) {
            List<UUID> others = add(5, "ann@mail.example");
            runFor(Duration.ofMinutes(1));
            assertThat(states(others)).containsOnly(MailState.SENT);
        }

        isRefused = mail -> false;
        runFor(Duration.ofMinutes(1));

        assertThat(states(waiting)).containsOnly(MailState.SENT);
        assertThat(sent).doesNotHaveDuplicates();
    }

    private List<UUID> add(int emails, String recipient) {
        NewMail email = new NewMail(
                "test",
                UUID.randomUUID(),
                null,
                new EmailAddress(recipient),
                Locale.ENGLISH,
                new Contents(),
                null,
                null);
        return Stream.generate(() -> store.add(email)).limit(emails).toList();
    }

    private Stream<MailState> states(List<UUID> ids) {
        return ids.stream().map(id -> store.get(id).progress().state());
    }

    /** Follows a dispatcher's rounds, with a gateway that accepts every email. */
    private void runFor(Duration time) {
        Duration end = now.plus(time);
        MailProgress accepted = OutboxContract.ended(MailState.SENT, null);
        while (now.compareTo(end) < 0) {
            now = now.plusMillis(500);
            try {
                results.retainAll(settle.settle(results));
                if (settle.rejectedResults() < 20) {
                    for (ClaimedEmail email : TestDispatch.claimDue(claim, 20).leased()) {
                        sent.add(email.mail().id());
                        results.add(new SendResult(email, email.mail().with(accepted)));
                    }
                }
            } catch (IllegalStateException e) {
                failedRounds++;
            }
        }
    }

    private record Contents() {}

    private final class Refusing implements OutboxRepository {

        private final Set<UUID> skipped;

        Refusing(Set<UUID> skipped) {
            this.skipped = skipped;
        }

        @Override
        public void save(Collection<Mail> mails) {
            if (mails.stream().anyMatch(isRefused)) {
                now = now.plus(failsAfter);
                throw new IllegalStateException(new SQLException("Refused", sqlState));
            }
            store.save(mails);
        }

        @Override
        public OutboxRepository within(ClaimLimits limits) {
            return new Refusing(limits.skippedIds());
        }

        @Override
        public List<Mail> lockDue(int limit) {
            return store.lockDue(limit + skipped.size()).stream()
                    .filter(mail -> !skipped.contains(mail.id()))
                    .limit(limit)
                    .toList();
        }

        @Override
        public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
            return store.lockLeased(ids);
        }

        @Override
        public Optional<Mail> lockAbandoned() {
            return Optional.empty();
        }

        @Override
        public Set<UUID> findPublished(Map<UUID, UUID> leases) {
            return Set.of();
        }

        @Override
        public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
            return List.of();
        }

        @Override
        public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
            return HeartbeatReply.of(null);
        }

        @Override
        public Optional<Duration> timeUntilNextDue() {
            return Optional.empty();
        }

        @Override
        public OutboxRepository skippingDomains(Set<String> domains) {
            return this;
        }

        @Override
        public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
            return Set.of();
        }

        @Override
        public void keepPublished(Collection<Mail> mails, Duration delay) {
            store.keepPublished(mails, delay);
        }

        @Override
        public boolean deleteWithoutHistory(UUID id) {
            return false;
        }

        @Override
        public boolean isOnlyRefused(String recipient) {
            return false;
        }

        @Override
        public DeliveryRepository deliveries() {
            return store.deliveries();
        }

        @Override
        public ProvisionalRepository provisional() {
            return store.provisional();
        }

        @Override
        public OutboxRepository ofOrigins(Set<Origin> origins) {
            return this;
        }

        @Override
        public EventRepository events() {
            return store.events();
        }

        @Override
        public OriginRepository origins() {
            return store.origins();
        }

        @Override
        public RecipientTally tally() {
            return store.tally();
        }

        @Override
        public WaitRepository waits() {
            return store.waits();
        }

        @Override
        public ResendRepository resends() {
            return store.resends();
        }
    }
}
