package dev.bookpost.application.outbox.bounces;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies an authentic delivery event to its email. An unfinished email ends as sent, even if it is leased, unless the
 * event says that it was not sent: then it can be tried again. Applying an event again changes nothing.
 *
 * <p>The email ends at once, under its row's lock, so that claims and settling need no lookup and dead emails no sweep.
 *
 * <p>An event cannot stop a retry that a process has already claimed. If an operator has requeued the email since the
 * event happened, the event is recorded and the email stays queued.
 *
 * <p>An event without a tracking code is matched by the provider's message id. Bookpost learns that id from the provider's
 * reply, or from an earlier event that had the code. Over SMTP, only Amazon SES replies with its id.
 *
 * @param transactions the dispatcher's, so that an email is finished here as it would be there
 * @param observer hears of the emails that an event has ended
 * @param onDelivered is given the id of an email when its delivery is first recorded
 */
@NullMarked
public record RecordEventUseCase(
        OutboxStore store,
        OutboxTransactions transactions,
        MailRules rules,
        RecordBounceUseCase recordBounce,
        DispatchObserver observer,
        Consumer<UUID> onDelivered,
        InstantSource clock) {
    /** Returns false, and changes nothing, unless the event identifies one of our emails and names no other recipient. */
    public boolean record(String provider, DeliveryEvent event) {
        Optional<EmailAddress> named = EmailAddress.parseAnyHost(event.recipient());
        for (TrackingCode code : codesOf(event)) {
            Optional<EmailAddress> recipient = store.bounces().recipientOf(code);
            if (recipient.isPresent()
                    && (recipient.equals(named) || event.recipient().isEmpty())) {
                record(code, recipient.get(), provider, event);
                return true;
            }
        }
        // This also matches a complaint whose recipient is masked.
        RecordBounceUseCase.Result result = recordBounce(event, event.recipient(), event.codes(), null);
        return result == RecordBounceUseCase.Result.RECORDED || result == RecordBounceUseCase.Result.ALREADY_RECORDED;
    }

    private List<TrackingCode> codesOf(DeliveryEvent event) {
        String providerId = Delivery.storableId(event.providerId());
        return event.codes().isEmpty() && providerId != null
                ? store.call(outbox -> outbox.deliveries().findCodes(providerId))
                : event.codes();
    }

    private RecordBounceUseCase.Result recordBounce(
            DeliveryEvent event, String recipient, List<TrackingCode> codes, @Nullable Instant at) {
        return recordBounce.process(new BounceReport(
                recipient,
                event.type().bounce(),
                event.status(),
                codes,
                event.details().at(at)));
    }

    /**
     * @param ended the email, if the event ended it
     * @param mayBounce false if the event is about an attempt that does not decide the email's fate
     * @param isOtherAttempt whether the provider's ids show that it is not about the recorded attempt
     */
    private record Change(@Nullable Mail ended, boolean isFirstDelivery, boolean mayBounce, boolean isOtherAttempt) {}

    private void record(TrackingCode code, EmailAddress recipient, String provider, DeliveryEvent event) {
        long start = System.nanoTime();
        Change change = transactions.call(outbox -> update(outbox, code.emailId(), provider, event));
        if (change.ended() != null) {
            observer.settled(List.of(change.ended()), Duration.ofNanos(System.nanoTime() - start));
        }
        if (change.isFirstDelivery()) {
            onDelivered.accept(code.emailId());
        }
        if (change.mayBounce()) {
            // A provider may treat a retry as the same message, so an early time alone does not show an earlier
            // attempt.
            recordBounce(event, recipient.value(), List.of(code), change.isOtherAttempt() ? event.at() : null);
        }
    }

    private Change update(OutboxRepository outbox, UUID id, String provider, DeliveryEvent event) {
        DeliveryRepository deliveries = outbox.deliveries();
        // The email is locked before its record, as in a claim. Settling skips it meanwhile, and later finds its lease
        // gone.
        Optional<Mail> unfinished = deliveries.lockUnfinished(id);
        Delivery before = deliveries.find(List.of(id)).get(id);
        Delivery news = news(provider, event);
        Type type = event.type();
        if (type == Type.OVER_QUOTA) {
            deliveries.reportExhaustedQuota(accountOf(provider, before), notAfterNow(event.at()));
        }
        if (unfinished.filter(mail -> isOutdated(type, mail, news)).isPresent()) {
            return new Change(null, false, false, false);
        }
        boolean isOtherAttempt = isOtherAttempt(before, news);
        if (type.isFailure() && isOtherAttempt) {
            return new Change(null, false, type == Type.SUPPRESSED, true);
        }
        Optional<Mail> changed = unfinished.flatMap(
                mail -> type.isFailure() ? asFailed(mail, event, news) : asSent(mail, provider, event));
        transactions.beforeSave(outbox, changed.stream().toList());
        outbox.save(changed.stream().toList());
        Mail ended =
                changed.filter(mail -> isEnded(unfinished.orElseThrow(), mail)).orElse(null);
        if (type.isFailure() && changed.isPresent()) {
            return new Change(ended, false, false, false);
        }
        if (changed.isPresent() || addsAnything(news, before)) {
            deliveries.merge(Map.of(id, news));
        }
        return new Change(ended, isFirstDelivery(before, news), true, isOtherAttempt);
    }

    /** A batch can hold thousands of opens and repeats, and those should cost no write. */
    private static boolean addsAnything(Delivery news, @Nullable Delivery stored) {
        Delivery known = stored == null ? new Delivery(news.provider(), null, null, null) : stored;
        return isFirstDelivery(stored, news)
                || (news.providerId() != null && !news.providerId().equals(known.providerId()))
                || (news.failure() != null && !news.failure().equals(known.failure()));
    }

    private static boolean isFirstDelivery(@Nullable Delivery before, Delivery news) {
        return news.deliveredAt() != null && (before == null || before.deliveredAt() == null);
    }

    private static boolean isEnded(Mail before, Mail after) {
        MailState state = after.progress().state();
        return state != MailState.PENDING && state != before.progress().state();
    }

    private static boolean isOtherAttempt(@Nullable Delivery stored, Delivery news) {
        if (stored == null) {
            return false;
        }
        return !stored.provider().startsWith(news.provider())
                || (stored.providerId() != null
                        && news.providerId() != null
                        && !stored.providerId().equals(news.providerId()));
    }

    private static Optional<Mail> asSent(Mail mail, String provider, DeliveryEvent event) {
        Reply proof = new Reply(200, LastAttempt.FROM_EVENT + provider + " shows that it accepted this email.");
        return MailRules.onReportedAcceptance(mail, event.at()).map(progress -> mail.with(progress, proof));
    }

    /** The failure goes into the email's log and is no bounce, because a retry may still deliver it. */
    private Optional<Mail> asFailed(Mail mail, DeliveryEvent event, Delivery news) {
        Reply reply = new Reply(0, failurePrefix(news) + " " + news.failure());
        Rejected failure = switch (event.type()) {
            case SUPPRESSED -> new Rejected(reply, Reason.NO_SUCH_ADDRESS, true, false);
            case OVER_QUOTA -> Rejected.because(RejectionCause.QUOTA, reply);
            default -> Rejected.because(RejectionCause.OTHER, reply);
        };
        return rules.onReportedFailure(mail, failure, event.at()).map(progress -> mail.with(progress, reply));
    }

    private static String failurePrefix(Delivery news) {
        return LastAttempt.FROM_EVENT + news.provider() + " says that it did not send "
                + Objects.requireNonNullElse(news.providerId(), "this email") + ":";
    }

    /** Once a failure is in the log, it may be repeated, and the notice that the provider took the email may follow. */
    private static boolean isOutdated(Type type, Mail mail, Delivery news) {
        return (type.isFailure() || type == Type.ACCEPTED)
                && mail.log().stream()
                        .anyMatch(attempt -> String.valueOf(attempt.text()).startsWith(failurePrefix(news)));
    }

    /** A fallback with the same provider as the primary has a longer name. */
    private static String accountOf(String provider, @Nullable Delivery stored) {
        return stored != null && stored.provider().startsWith(provider) ? stored.provider() : provider;
    }

    private Instant notAfterNow(@Nullable Instant at) {
        Instant now = clock.instant();
        return at == null || at.isAfter(now) ? now : at;
    }

    private Delivery news(String provider, DeliveryEvent event) {
        Instant at = event.at();
        Instant now = clock.instant();
        boolean isPlausible = at != null && at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(Duration.ofDays(1)));
        // The reason outlives the email's address, and must fit any database encoding.
        String reason = new Reply(0, Objects.requireNonNullElse(event.reason(), "No reason was given."))
                .redacted()
                .replaceAll("[^ -~]", "?");
        Instant deliveredAt = isPlausible ? at : now;
        return new Delivery(
                provider,
                Delivery.storableId(event.providerId()),
                event.type() == Type.DELIVERED ? deliveredAt : null,
                event.type().isFailure() ? reason : null);
    }
}
