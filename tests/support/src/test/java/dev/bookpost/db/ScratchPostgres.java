package dev.bookpost.db;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The embedded server of a test JVM. It gets about a hundred databases, which are slow to write to a disk and to delete. */
public final class ScratchPostgres {

    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long AMPLE_BYTES = 10L << 30;
    private static final boolean IS_ON_DISK = Boolean.getBoolean("test.database.disk");

    private ScratchPostgres() {}

    /**
     * Only the long parts get the usual settings. Otherwise, the log would get a copy of each new database, and autovacuum would spend its
     * time on the catalogs of those whose test has ended.
     */
    public static LocalPostgres start() throws IOException {
        return IS_ON_DISK
                ? LocalPostgres.temporary()
                : LocalPostgres.temporaryIn(
                        parentFolder(),
                        "autovacuum=off",
                        "wal_level=minimal",
                        "max_wal_senders=0",
                        "full_page_writes=off");
    }

    /** Returns the folder for a test server's data, which is in memory if there is room. */
    public static Path parentFolder() {
        boolean fitsInMemory =
                !IS_ON_DISK && Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > AMPLE_BYTES;
        return fitsInMemory ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    }
}
