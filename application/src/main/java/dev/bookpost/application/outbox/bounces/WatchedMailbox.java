package dev.bookpost.application.outbox.bounces;

import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.providers.LoginLimit;
import dev.bookpost.domain.outbox.providers.LoginRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Limits the refused logins to a bounce mailbox, and says when it has reports or keeps failing. */
@NullMarked
public final class WatchedMailbox implements BounceSource {
    private static final Duration LASTING_AFTER = Duration.ofMinutes(10);

    private final BounceSource mailbox;
    private final Runnable afterReport;
    private final Consumer<String> onLastingFailure;
    private final InstantSource clock;
    private @Nullable Instant failingSince;
    private RefusedLogin last = new RefusedLogin(Instant.EPOCH, Duration.ZERO, "");

    private record RefusedLogin(Instant at, Duration pause, String error) {}

    /** The consumer is given the error of each read once a login is refused again, or reads have failed for ten minutes. */
    public WatchedMailbox(
            BounceSource mailbox, Runnable afterReport, Consumer<String> onLastingFailure, InstantSource clock) {
        this.mailbox = mailbox;
        this.afterReport = afterReport;
        this.onLastingFailure = onLastingFailure;
        this.clock = clock;
    }

    /** During the pause after a refused login, it repeats that error without connecting. */
    @Override
    public synchronized void read(Consumer<BounceReport> handler) throws IOException {
        Duration sinceRefusal = Duration.between(last.at(), clock.instant()).abs(); // the clock may have been set back
        if (sinceRefusal.compareTo(last.pause()) < 0) {
            throw new LoginRefusedException(last.error());
        }
        try {
            mailbox.read(handler.andThen(report -> afterReport.run()));
            failingSince = null;
        } catch (LoginRefusedException e) {
            last = new RefusedLogin(
                    clock.instant(), LoginLimit.pauseAfterRefusal(sinceRefusal), String.valueOf(e.getMessage()));
            onFailure(e, Duration.ZERO);
            throw e;
        } catch (IOException e) {
            onFailure(e, LASTING_AFTER);
            throw e;
        }
    }

    private void onFailure(IOException error, Duration lastingAfter) {
        if (failingSince == null) {
            failingSince = clock.instant();
        } else if (!clock.instant().isBefore(failingSince.plus(lastingAfter))) {
            onLastingFailure.accept(String.valueOf(error.getMessage()));
        }
    }
}
