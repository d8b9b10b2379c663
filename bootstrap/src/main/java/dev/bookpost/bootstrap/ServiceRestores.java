package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.persistence.studio.StudioRestoreTransactions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Records a restore when a process starts, before it serves a request, and decides what that changes besides the outbox. */
@NullMarked
final class ServiceRestores {

    private ServiceRestores() {}

    /**
     * Records a restore, if there has been one, and returns the check for later use. A process with accounts does not start unless that
     * succeeds. It would accept revoked tokens, and the studio's jobs would give away the seats of requests that ran out since the backup.
     */
    static RestoreCheck check(Database database, OutboxStore store, boolean hasAccounts) {
        if (!hasAccounts) {
            RestoreCheck check = RestoreCheck.of(store);
            check.checkIfPossible();
            return check;
        }
        boolean hasStudio = database.schema() == null;
        StudioRestoreTransactions recording = hasStudio
                ? new StudioRestoreTransactions(database, scripts("studio"), scripts("access", "pause"))
                : new StudioRestoreTransactions(database, List.of(), scripts("access"));
        RestoreCheck check = new RestoreCheck(store, recording);
        check.require();
        if (!hasStudio) {
            recording.catchUp(); // the application may have started first
        }
        return check;
    }

    private static List<String> scripts(String... names) {
        return Stream.of(names)
                .map(name -> Scripts.read("db/restore/" + name + ".sql"))
                .toList();
    }
}
