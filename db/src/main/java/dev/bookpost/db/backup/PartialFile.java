package dev.bookpost.db.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A backup that is still being written, readable only by its owner. It is locked meanwhile, so a later backup can tell
 * it from the file of a process that was killed.
 *
 * <p>A killed backup leaves a hidden {@code .partial} file, which the next backup to that directory removes (after a
 * day, if it is empty).
 */
@NullMarked
final class PartialFile implements AutoCloseable {

    private static final String PREFIX = ".bookpost-backup-";
    private static final String SUFFIX = ".partial";

    /** Also matches the files of release 0.3, which have no second hyphen and no lock. */
    private static final String ANY = ".bookpost-backup*" + SUFFIX;

    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private final Path path;
    private final FileChannel channel;

    PartialFile(Path directory) throws IOException {
        path = Files.createTempFile(directory, PREFIX, SUFFIX);
        path.toFile().deleteOnExit(); // For Ctrl-C.
        removeAbandoned(directory, Files.getLastModifiedTime(path).toInstant()); // The file system's own clock.
        channel = FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException unsupported) {
            // On a file system without locks, no other backup can lock and remove this file either.
        }
    }

    /** Returns the stream to write to. Closing it keeps the file open and locked. */
    OutputStream output() {
        return new FilterOutputStream(Channels.newOutputStream(channel)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() {}
        };
    }

    /** Gives the file its final name, once its contents are on disk. */
    void completeAs(Path file) throws IOException {
        channel.force(true);
        Files.move(path, file);
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(path);
        }
    }

    private static void removeAbandoned(Path directory, Instant now) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, ANY)) {
            files.forEach(file -> removeIfAbandoned(file, now));
        } catch (IOException unlistable) {
            // A directory can be writable without being readable.
        }
    }

    private static void removeIfAbandoned(Path file, Instant now) {
        try {
            BasicFileAttributes facts =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            boolean wasLocked = file.getFileName().toString().startsWith(PREFIX) && facts.size() > 0;
            boolean isOld = facts.lastModifiedTime().toInstant().isBefore(now.minus(ABANDONED_AFTER));
            if (facts.isRegularFile() && (wasLocked || isOld)) {
                try (FileChannel other = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    if (other.tryLock() != null) {
                        Files.delete(file);
                    }
                }
            }
        } catch (IOException | OverlappingFileLockException e) {
            // The file is another user's, in use or already gone. None of that should stop this backup.
        }
    }
}
