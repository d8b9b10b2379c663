package dev.bookpost.db;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The embedded server of a test JVM. It gets about a hundred databases, which are slow to write to a disk and to delete. */
public final class ScratchPostgres {

    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long AMPLE_BYTES = 10L << 30;

    private ScratchPostgres() {}

    public static LocalPostgres start() throws IOException {
        boolean fitsInMemory = !Boolean.getBoolean("test.database.disk")
                && Files.isWritable(MEMORY)
                && Files.getFileStore(MEMORY).getUsableSpace() > AMPLE_BYTES;
        return fitsInMemory ? LocalPostgres.temporaryIn(MEMORY) : LocalPostgres.temporary();
    }
}
