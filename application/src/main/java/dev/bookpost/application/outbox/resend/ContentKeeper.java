package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the contents of emails in the transaction that finishes them. A failure is logged, and stops nothing else. */
@NullMarked
public final class ContentKeeper {

    private static final Logger log = LoggerFactory.getLogger(ContentKeeper.class);

    /** After a failure that took this long, as when the table is locked, keeping pauses so that it does not delay each batch. */
    private static final Duration SLOW_FAILURE = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMinutes(1);

    private enum State {
        UNTRIED,
        WORKING,
        FAILING
    }

    private final KeepPolicy policy;
    private final LongSupplier clock;
    private final AtomicReference<State> state = new AtomicReference<>(State.UNTRIED);
    private volatile long pausedUntil;

    /** Takes a monotonic clock in nanoseconds. */
    public ContentKeeper(KeepPolicy policy, LongSupplier clock) {
        this.policy = policy;
        this.clock = clock;
        pausedUntil = clock.getAsLong();
    }

    /** Takes locked emails in the state that they are about to be saved in. */
    public void keep(OutboxRepository outbox, List<Mail> emails) {
        emails.stream()
                .filter(email -> policy.forEmail(email).mayKeep(email))
                .collect(Collectors.groupingBy(policy::forEmail, Collectors.mapping(Mail::id, Collectors.toList())))
                .forEach((periods, ids) -> keep(outbox, ids, periods));
    }

    private void keep(OutboxRepository outbox, List<UUID> ids, KeepPolicy periods) {
        long start = clock.getAsLong();
        if (start - pausedUntil < 0) {
            return;
        }
        boolean isKept = false;
        try {
            Optional<String> error = tryToKeep(outbox.resends(), ids, periods);
            isKept = error.isEmpty();
            report(error);
        } finally { // a timeout can also end the whole transaction, which the dispatcher then repeats
            if (!isKept && clock.getAsLong() - start > SLOW_FAILURE.toNanos()) {
                pausedUntil = clock.getAsLong() + PAUSE.toNanos();
                report(Optional.of("The database did not answer in time"));
            }
        }
    }

    /** A user who may insert but not delete must keep nothing, because neither erasure nor retention could remove it. */
    private Optional<String> tryToKeep(ResendRepository store, List<UUID> ids, KeepPolicy periods) {
        Optional<String> denied = state.get() == State.WORKING ? Optional.empty() : store.checkPrivileges();
        return denied.or(() -> store.keep(ids, periods));
    }

    private void report(Optional<String> error) {
        boolean wasFailing = state.getAndSet(error.isPresent() ? State.FAILING : State.WORKING) == State.FAILING;
        if (error.isPresent() && !wasFailing) {
            log.warn(
                    "Emails are being sent, but their contents are not kept, so they cannot be resent. See docs/operating/resend.md. The cause: {}",
                    error.get());
        } else if (error.isEmpty() && wasFailing) {
            log.info("The contents of emails are being kept again");
        }
    }
}
