package dev.bookpost.outbox;

import static dev.bookpost.outbox.OutboxStoreException.translating;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Records the bounces and complaints that an application has received by itself. */
@NullMarked
record ApplicationBounces(RecordBounceUseCase recordBounce, OutboxStore store, OutboxRuntime runtime) {

    /** Returns whether the message had a new report. */
    boolean read(InputStream message) throws IOException {
        boolean isRecorded = false;
        for (BounceReport report : BounceParser.parse(message)) {
            isRecorded |= translating(() -> recordBounce.process(report)) == RecordBounceUseCase.Result.RECORDED;
        }
        return announce(isRecorded);
    }

    /** Returns whether the report is new. */
    boolean record(UUID id, BounceType type, String explanation) {
        return announce(translating(() -> store.find(id)
                .filter(email -> recordBounce.recordTrusted(email, type, explanation))
                .isPresent()));
    }

    private boolean announce(boolean isRecorded) {
        if (isRecorded) {
            runtime.onBounce();
        }
        return isRecorded;
    }
}
