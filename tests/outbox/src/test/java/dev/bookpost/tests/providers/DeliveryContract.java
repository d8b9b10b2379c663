package dev.bookpost.tests.providers;

import static dev.bookpost.tests.providers.ScriptedGateway.ACCEPTED;
import static dev.bookpost.tests.providers.ScriptedGateway.DEFERRED;
import static dev.bookpost.tests.providers.ScriptedGateway.NO_REPLY;
import static dev.bookpost.tests.providers.ScriptedGateway.REFUSED_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.bounces.RecordEventUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.Providers.NamedGateway;
import dev.bookpost.application.outbox.dispatch.SendDueUseCase;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.tests.store.StoreActions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What every store must do for idempotency keys, delivery events and failover. Each test needs an empty store. */
public abstract class DeliveryContract {
    private static final String ANN = "ann@mail.example";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");

    private final ScriptedGateway primary = new ScriptedGateway();
    private final ScriptedGateway fallback = new ScriptedGateway();
    private final List<UUID> delivered = new CopyOnWriteArrayList<>();
    private final List<Mail> endedByEvents = new CopyOnWriteArrayList<>();
    private final DispatchObserver observer = new DispatchObserver() {};
    private final MailRules rules = new MailRules(MINUTE, 3, MINUTE);
    private InstantSource clock = InstantSource.system();

    protected abstract OutboxStore store();

    protected abstract DataSource dataSource();

    /** Moves the time of every email's next attempt into the past by this much. */
    protected abstract void passTime(Duration time);

    private UUID enqueue() throws SQLException {
        MessageContent content = new MessageContent(null, null, null, "Hi", "Hi", null, List.of(), List.of(), null);
        NewMessage message =
                new NewMessage(new EmailAddress(ANN), content, "test", null, null, null, null, null, false);
        try (Connection connection = dataSource().getConnection()) {
            connection.setAutoCommit(false);
            UUID id = store().add(
                            connection,
                            new SiblingEmails(
                                    List.of(new EncodedEmail(message, 2, () -> "{\"message\":{}}", "{}", null)), null));
            connection.commit();
            return id;
        }
    }

    private void send(NamedGateway second) {
        new SendDueUseCase(store(), rules, DispatcherSettings.DEFAULT, observer)
                .run(new Providers(new NamedGateway("resend", primary), second), null);
    }

    /** Makes one attempt, and makes the email due again. */
    private void attempt(SendOutcome outcome) {
        primary.answer(outcome);
        send(null);
        passTime(MINUTE);
    }

    private TrackedMail find(UUID id) {
        return store().find(id).orElseThrow();
    }

    private <R> R withRecords(Function<DeliveryRepository, R> work) {
        return store().call(outbox -> work.apply(outbox.deliveries()));
    }

    private Delivery delivery(UUID id) {
        return withRecords(records -> records.find(List.of(id))).get(id);
    }

    private TrackingCode code() {
        Mail mail = primary.requests.getFirst().mail();
        return new TrackingCode(mail.id(), mail.trackingId());
    }

    private void report(Type type, Instant at) {
        report(new DeliveryEvent(
                type, List.of(code()), ANN, at, "from-event", null, "No thanks, " + ANN, BounceDetails.NONE));
    }

    private boolean report(DeliveryEvent event) {
        DispatchObserver listener = new DispatchObserver() {
            @Override
            public void settled(Collection<Mail> mails, Duration time) {
                endedByEvents.addAll(mails);
            }
        };
        RecordBounceUseCase bounces = new RecordBounceUseCase(store().bounces());
        return new RecordEventUseCase(store(), store(), rules, bounces, listener, delivered::addAll, clock)
                .record("resend", List.of(event))
                .isEmpty();
    }

    @Test
    void the_providers_id_is_kept_with_the_history() throws SQLException {
        UUID id = enqueue();
        attempt(ACCEPTED);
        assertThat(delivery(id)).isEqualTo(new Delivery("resend", "id-" + id, null, null));
    }

    @Test
    void a_key_changes_after_a_definite_failure_but_never_once_the_email_is_uncertain() throws SQLException {
        UUID id = enqueue();
        attempt(DEFERRED);
        attempt(NO_REPLY);
        attempt(DEFERRED);
        assertThat(StoreActions.requeue(store(), id)).isTrue();
        attempt(DEFERRED);
        attempt(ACCEPTED);

        List<String> keys = primary.keys();
        assertThat(keys.subList(1, 5)).containsOnly(keys.get(1)).doesNotContain(keys.getFirst());
        assertThat(find(id).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_first_attempt_and_its_repeat_have_one_key() throws SQLException {
        enqueue();
        attempt(NO_REPLY);
        attempt(ACCEPTED);
        assertThat(primary.keys()).hasSize(2).containsOnly(primary.keys().getFirst());
    }

    @Test
    void an_unreachable_primary_is_replaced_at_no_cost_to_the_email() throws SQLException {
        UUID id = enqueue();
        primary.answer(REFUSED_CONNECTION);
        send(new NamedGateway("resend", fallback));

        assertThat(fallback.accepted).containsExactly(id);
        assertThat(find(id).attempts()).isZero();
        assertThat(delivery(id).provider()).isEqualTo("resend-fallback");
    }

    @Test
    void an_uncertain_email_returns_to_the_provider_that_may_have_it() throws SQLException {
        UUID id = enqueue();
        primary.answer(REFUSED_CONNECTION);
        fallback.answer(NO_REPLY);
        send(new NamedGateway("ses", fallback));

        primary.answer(ACCEPTED);
        fallback.answer(ACCEPTED);
        passTime(MINUTE);
        send(new NamedGateway("ses", fallback));
        assertThat(primary.accepted).isEmpty();
        assertThat(fallback.accepted).containsExactly(id);
        assertThat(fallback.keys()).hasSize(2).containsOnly(fallback.keys().getFirst());
    }

    @Test
    void an_uncertain_email_keeps_its_provider_when_a_fallback_becomes_the_primary() throws SQLException {
        UUID id = enqueue();
        attempt(NO_REPLY);
        primary.answer(ACCEPTED);
        new SendDueUseCase(store(), rules, DispatcherSettings.DEFAULT, observer)
                .run(new Providers(new NamedGateway("ses", fallback), new NamedGateway("resend", primary)), null);
        assertThat(primary.accepted).containsExactly(id);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FAILED", "SUPPRESSED", "OVER_QUOTA"})
    void an_event_ends_an_uncertain_email_without_another_send(Type type) throws SQLException {
        UUID id = enqueue();
        attempt(NO_REPLY);
        report(type, NOON);
        attempt(ACCEPTED);

        assertThat(primary.requests).hasSize(1);
        assertThat(find(id).state()).isEqualTo(MailState.SENT);
        assertThat(
                        find(id).bounce() == null
                                ? BounceType.NONE
                                : find(id).bounce().type())
                .isEqualTo(type.bounce());
        assertThat(delivery(id).providerId()).isEqualTo("from-event");
        assertThat(endedByEvents).extracting(Mail::id).containsExactly(id);
    }

    @Test
    void an_event_that_overtakes_a_lost_reply_ends_the_email_for_good() throws SQLException {
        UUID id = enqueue();
        primary.answerWith(request -> {
            TrackingCode code = new TrackingCode(id, request.mail().trackingId());
            report(new DeliveryEvent(Type.DELIVERED, List.of(code), ANN, NOON, null, null, null, BounceDetails.NONE));
            return new SendReceipt(NO_REPLY);
        });
        send(null);

        assertThat(find(id).state()).isEqualTo(MailState.SENT);
        assertThat(find(id).uncertain()).isFalse();
        assertThat(delivery(id).deliveredAt()).isEqualTo(NOON);
    }

    @Test
    void an_event_ends_a_dead_email_unless_it_is_from_before_a_requeue() throws SQLException {
        UUID id = enqueue();
        Stream.of(DEFERRED, DEFERRED, DEFERRED).forEach(this::attempt);
        assertThat(StoreActions.requeue(store(), id)).isTrue();
        report(Type.SOFT_BOUNCE, NOON);
        assertThat(find(id).state()).as("the event is older than the requeue").isEqualTo(MailState.PENDING);

        Stream.of(DEFERRED, DEFERRED, DEFERRED).forEach(this::attempt);
        assertThat(find(id).state()).isEqualTo(MailState.DEAD);
        report(Type.ACCEPTED, find(id).log().getLast().at());
        assertThat(find(id).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_delivery_far_in_the_future_is_recorded_at_the_current_time() throws SQLException {
        UUID id = enqueue();
        attempt(ACCEPTED);
        clock = InstantSource.fixed(NOON);
        report(Type.DELIVERED, NOON.plus(Duration.ofDays(2)));

        assertThat(delivery(id).deliveredAt()).isEqualTo(NOON);
    }

    @Test
    void a_failure_event_is_shown_on_an_email_that_was_sent() throws SQLException {
        UUID id = enqueue();
        attempt(ACCEPTED);
        report(new DeliveryEvent(
                Type.FAILED, List.of(code()), ANN, NOON, "id-" + id, null, "No thanks, " + ANN, BounceDetails.NONE));

        assertThat(find(id).state()).isEqualTo(MailState.SENT);
        assertThat(find(id).bounced()).isTrue();
        assertThat(delivery(id).failure()).isEqualTo("No thanks, ...");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "OVER_QUOTA"})
    void an_uncertain_email_that_was_not_sent_is_retried_with_a_new_key(Type type) throws SQLException {
        UUID id = enqueue();
        attempt(NO_REPLY);
        Stream.of(type, Type.ACCEPTED, type).forEach(late -> report(late, NOON));
        assertThat(find(id).state()).isEqualTo(MailState.PENDING);
        assertThat(find(id).log()).hasSize(2).last().asString().contains("No thanks, ...");

        passTime(MINUTE);
        attempt(ACCEPTED);
        report(type, NOON);
        assertThat(primary.keys()).hasSize(2).doesNotHaveDuplicates();
        assertThat(find(id).state()).isEqualTo(MailState.SENT);
        assertThat(find(id).bounce()).isNull();
        assertThat(delivery(id).failure()).isNull();
    }

    @Test
    void a_dead_email_that_was_not_sent_can_be_requeued_with_a_new_key() throws SQLException {
        UUID id = enqueue();
        Stream.of(NO_REPLY, NO_REPLY, NO_REPLY).forEach(this::attempt);
        Stream.of(Type.FAILED, Type.ACCEPTED).forEach(type -> report(type, NOON));
        assertThat(find(id).state()).isEqualTo(MailState.DEAD);
        assertThat(endedByEvents).isEmpty();

        assertThat(StoreActions.requeue(store(), id)).isTrue();
        attempt(ACCEPTED);
        assertThat(primary.keys().getLast()).isNotEqualTo(primary.keys().getFirst());
    }

    @ParameterizedTest
    @CsvSource({"FAILED, PENDING, 1", "OVER_QUOTA, PENDING, 0", "SUPPRESSED, DEAD, 0"})
    void a_failure_event_that_overtakes_the_acceptance_keeps_the_email(Type type, MailState state, int attempts)
            throws SQLException {
        UUID id = enqueue();
        primary.answerWith(request -> {
            TrackingCode code = new TrackingCode(id, request.mail().trackingId());
            report(new DeliveryEvent(type, List.of(code), ANN, NOON, "x", null, null, BounceDetails.NONE));
            return new SendReceipt(ACCEPTED);
        });
        send(null);

        assertThat(find(id).state()).isEqualTo(state);
        assertThat(find(id).attempts()).isEqualTo(attempts);
        assertThat(StoreActions.liftSuppression(store(), new EmailAddress(ANN))).isEqualTo(type == Type.SUPPRESSED);
    }

    @Test
    void an_address_on_the_providers_list_is_suppressed_for_the_fallback_too() throws SQLException {
        UUID first = enqueue();
        attempt(ACCEPTED);
        report(new DeliveryEvent(
                Type.SUPPRESSED, List.of(code()), ANN, NOON, "id-" + first, null, "Listed", BounceDetails.NONE));
        UUID second = enqueue();
        primary.answer(REFUSED_CONNECTION);
        send(new NamedGateway("ses", fallback));

        assertThat(fallback.accepted).isEmpty();
        assertThat(find(second).state()).isEqualTo(MailState.DISCARDED);
        assertThat(delivery(first).failure()).isEqualTo("Listed");
    }

    @Test
    void the_latest_quota_event_is_kept_for_its_account_and_is_no_dispatchers_report() throws SQLException {
        UUID id = enqueue();
        primary.answer(REFUSED_CONNECTION);
        send(new NamedGateway("resend", fallback));
        report(Type.OVER_QUOTA, NOON);
        report(Type.OVER_QUOTA, NOON.plusSeconds(5));
        report(Type.OVER_QUOTA, NOON.minusSeconds(5));
        assertThat(store().providers()).isEmpty();

        UUID dispatcher = UUID.randomUUID();
        reportProviders(
                dispatcher, List.of(new ProviderStatus("ses", false, RelayState.QUOTA_EXCEEDED, true, NOON, null)));
        assertThat(withRecords(DeliveryRepository::exhaustedQuotas))
                .filteredOn(quota -> !quota.provider().equals("resend")) // from other tests
                .singleElement()
                .satisfies(quota -> {
                    assertThat(quota.provider()).isEqualTo("resend-fallback");
                    assertThat(quota.at()).isEqualTo(NOON.plusSeconds(5));
                    assertThat(quota.readAt())
                            .isAfterOrEqualTo(find(id).log().getLast().at());
                });
    }

    @Test
    void an_event_without_a_code_is_matched_by_the_providers_id_and_the_recipient() throws SQLException {
        UUID id = enqueue();
        attempt(ACCEPTED);
        String theirs = "id-" + id;
        assertThat(report(new DeliveryEvent(
                        Type.HARD_BOUNCE, List.of(), ANN, NOON, theirs + "0", null, null, BounceDetails.NONE)))
                .isFalse();
        assertThat(report(new DeliveryEvent(
                        Type.HARD_BOUNCE, List.of(), "bob@mail.example", NOON, theirs, null, null, BounceDetails.NONE)))
                .isFalse();
        assertThat(find(id).bounce()).isNull();

        assertThat(report(new DeliveryEvent(
                        Type.HARD_BOUNCE, List.of(), ANN, NOON, theirs, null, null, BounceDetails.NONE)))
                .isTrue();
        assertThat(find(id).bounce().type()).isEqualTo(BounceType.HARD);
    }

    @Test
    void events_with_another_secret_or_recipient_change_nothing() throws SQLException {
        UUID id = enqueue();
        attempt(NO_REPLY);
        for (Type type : Type.values()) {
            TrackingCode guessed = new TrackingCode(id, UUID.randomUUID());
            report(new DeliveryEvent(type, List.of(guessed), ANN, NOON, "x", null, null, BounceDetails.NONE));
            report(new DeliveryEvent(
                    type, List.of(code()), "bob@mail.example", NOON, "x", null, null, BounceDetails.NONE));
            report(new DeliveryEvent(type, List.of(), ANN, NOON, "x", null, null, BounceDetails.NONE));
        }
        assertThat(find(id).state()).isEqualTo(MailState.PENDING);
        assertThat(find(id).bounce()).isNull();
        assertThat(delivery(id)).isEqualTo(new Delivery("resend", null, null, null));
    }

    @Test
    void repeated_and_late_events_undo_nothing() throws SQLException {
        UUID id = enqueue();
        attempt(ACCEPTED);
        report(Type.HARD_BOUNCE, NOON.plusSeconds(60));
        report(Type.DELIVERED, NOON);
        assertThat(StoreActions.liftSuppression(store(), new EmailAddress(ANN))).isTrue();
        report(Type.HARD_BOUNCE, NOON.plusSeconds(60));
        report(Type.DELIVERED, NOON.plusSeconds(5));

        assertThat(StoreActions.liftSuppression(store(), new EmailAddress(ANN))).isFalse();
        assertThat(find(id).bounce().type()).isEqualTo(BounceType.HARD);
        assertThat(delivery(id).deliveredAt()).isEqualTo(NOON);
        assertThat(delivered).containsExactly(id);
        assertThat(endedByEvents).isEmpty();
    }

    @Test
    void retention_deletes_a_record_with_its_email_and_not_before() throws SQLException {
        UUID sent = enqueue();
        attempt(ACCEPTED);
        UUID waiting = enqueue();
        attempt(DEFERRED);
        attempt(DEFERRED);

        store().applyRetention(Duration.ofSeconds(-1), 100);
        assertThat(delivery(sent)).isNull();
        assertThat(delivery(waiting)).isNotNull();
    }

    @Test
    void each_dispatcher_replaces_its_own_reports() {
        ProviderStatus working = new ProviderStatus("ses", false, RelayState.REACHABLE, true, NOON, null);
        ProviderStatus failing = new ProviderStatus("ses", false, RelayState.QUOTA_EXCEEDED, false, NOON, "Quota");
        ProviderStatus standIn = new ProviderStatus("smtp", true, RelayState.REACHABLE, true, NOON, null);
        UUID dispatcher = UUID.randomUUID();
        Map<UUID, List<ProviderStatus>> reports =
                Map.of(UUID.randomUUID(), List.of(working), dispatcher, List.of(failing, standIn));
        reports.forEach(this::reportProviders);
        assertThat(store().providers())
                .containsExactly(
                        new ProviderStatus("ses", false, RelayState.QUOTA_EXCEEDED, true, NOON, "Quota"), standIn);

        reportProviders(dispatcher, List.of());
        assertThat(store().providers()).containsExactly(working);
    }

    private void reportProviders(UUID dispatcher, List<ProviderStatus> providers) {
        withRecords(records -> {
            records.report(dispatcher, providers);
            return dispatcher;
        });
    }
}
