package dev.bookpost.application.outbox.bounces;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the bounce mailbox, records the reports in it, and tells operators whether that worked. */
@NullMarked
public final class ReadBouncesUseCase {

    private static final Logger log = LoggerFactory.getLogger(ReadBouncesUseCase.class);

    private final BounceSource source;
    private final RecordBounceUseCase recordBounce;
    private final MailboxStatus status;

    public ReadBouncesUseCase(BounceSource source, RecordBounceUseCase recordBounce, MailboxStatus status) {
        this.source = source;
        this.recordBounce = recordBounce;
        this.status = status;
    }

    /** Reads once. Exceptions are logged, not thrown. An interrupt means shutdown, and leaves the status unchanged. */
    public void run() {
        Optional<String> error = read();
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            error.ifPresentOrElse(status::recordFailure, status::recordSuccess);
        } catch (RuntimeException e) {
            log.warn("Could not store the status of the bounce mailbox", e);
        }
    }

    private Optional<String> read() {
        try {
            source.read(recordBounce::process);
            return Optional.empty();
        } catch (IOException e) {
            String error = requireNonNullElse(e.getMessage(), "Could not read bounces: " + e);
            log.warn("{}", error);
            return Optional.of(error);
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                log.warn("Could not process a bounce; it will be tried again", e);
            }
            return Optional.of("Could not process a bounce. The log of the process that reads the mailbox says why.");
        }
    }
}
