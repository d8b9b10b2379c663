package dev.bookpost.application.outbox.alerts;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.runtime.WriteFailure;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator that this process cannot write to the database. It cannot store that it has done so, so each process reports it. */
@NullMarked
public final class WriteAlert {
    private static final Logger log = LoggerFactory.getLogger(WriteAlert.class);

    /** What the operator was last told. */
    private enum Told {
        CAN_WRITE,
        CANNOT_WRITE,
        DO_NOT_RESTART
    }

    private final Supplier<Optional<WriteFailure>> failure;
    private final BooleanSupplier answersReads;
    private final AlertPoster poster;
    private final InstantSource clock;
    private volatile Told told = Told.CAN_WRITE;
    private volatile @Nullable Instant hangingSince;

    /**
     * Takes a supplier that does not block.
     *
     * @param answersReads tells writes that hang from a database that is unavailable, which has its own alert
     */
    public WriteAlert(
            Supplier<Optional<WriteFailure>> failure,
            BooleanSupplier answersReads,
            AlertPoster poster,
            InstantSource clock) {
        this.failure = failure;
        this.answersReads = answersReads;
        this.poster = poster;
        this.clock = clock;
    }

    /** Whether {@link #check} may have something to say. It does not block. */
    public boolean isDue() {
        return told != Told.CAN_WRITE || hangingSince != null || failure.get().isPresent();
    }

    /** Posts what has changed. A send that ends after the first alert causes a second, with the warning against a restart. */
    public void check() {
        WriteFailure now = failure.get().orElse(null);
        if (now == null) {
            hangingSince = null;
            tell(Told.CAN_WRITE, "The database accepts writes again.");
        } else if (told != Told.DO_NOT_RESTART && hasLasted(now)) {
            tell(now.hasUnwrittenResults() ? Told.DO_NOT_RESTART : Told.CANNOT_WRITE, describe(now));
        }
    }

    /** An outage of the network begins with a timeout too, so a hang counts only for as long as reads have been answered. */
    private boolean hasLasted(WriteFailure failure) {
        Instant since = failure.since();
        if (failure.cause() == WriteFailure.Cause.WRITES_HANG) {
            hangingSince = answersReads.getAsBoolean() ? requireNonNullElse(hangingSince, clock.instant()) : null;
            since = hangingSince;
        }
        return since != null && !clock.instant().isBefore(since.plus(StopAlerts.STABLE_AFTER));
    }

    private void tell(Told news, String message) {
        if (news != told && poster.post(message, log)) {
            told = news;
        }
    }

    private static String describe(WriteFailure failure) {
        String cause = switch (failure.cause()) {
            case DISK_FULL -> "the database's disk is full.";
            case READ_ONLY -> "the database is read-only. Check whether its disk is full.";
            case WRITES_HANG -> "writes to the database hang. Check whether its disk is full, or a replica is down.";
        };
        return "Email sending has stopped: " + cause
                + (failure.hasUnwrittenResults()
                        ? " Do not restart this process until it can write again. It has sent emails that it could not record,"
                                + " and they would be sent again."
                        : "");
    }
}
