package dev.bookpost.db;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.NullMarked;
import org.tukaani.xz.XZInputStream;

/** Unpacks this platform's PostgreSQL programs from the class path. */
@NullMarked
final class PostgresBinaries {

    private static final Set<PosixFilePermission> PUBLIC = PosixFilePermissions.fromString("rwxr-xr-x");

    private PostgresBinaries() {}

    /** Returns a directory that every user can read, but only the current user can change. */
    static Path sharedCache() throws IOException {
        int user = PostgresAccount.currentUid();
        Path cache = Path.of(System.getProperty("java.io.tmpdir"), "bookpost-postgres-" + user);
        Files.createDirectories(cache, PosixFilePermissions.asFileAttribute(PUBLIC));
        if (!Files.getAttribute(cache, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(user)) {
            throw new IOException(cache + " belongs to another user. Remove it and try again.");
        }
        return Files.setPosixFilePermissions(cache, PUBLIC);
    }

    /** Returns the {@code bin} directory, after unpacking the programs unless the cache has a complete copy. */
    static synchronized Path unpackInto(Path cache) throws IOException {
        Path home = cache.toRealPath().resolve(archiveChecksum()); // The extractor rejects paths with "." or "..".
        // The file count exposes an interrupted run, and files that a cleaner of /tmp has removed.
        Path fileCount = Path.of(home + ".count");
        try (FileChannel lock =
                FileChannel.open(cache.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            Files.createDirectories(home);
            if (!Files.exists(fileCount)
                    || !Files.readString(fileCount)
                            .equals(String.valueOf(filesIn(home).size()))) {
                Files.deleteIfExists(fileCount);
                FileUtils.cleanDirectory(home.toFile());
                extract(home);
                Files.writeString(fileCount, String.valueOf(filesIn(home).size()));
            }
        }
        return home.resolve("bin");
    }

    private static void extract(Path home) throws IOException {
        try (var tar = new TarArchiveInputStream(new XZInputStream(new BufferedInputStream(openArchive())))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path target = entry.resolveIn(home);
                Files.createDirectories(target.getParent());
                if (entry.isSymbolicLink()) {
                    Files.createSymbolicLink(target, Path.of(entry.getLinkName()));
                } else if (entry.isLink()) {
                    Files.copy(home.resolve(entry.getLinkName()), target);
                } else if (!entry.isDirectory()) {
                    Files.copy(tar, target);
                }
            }
        }
        for (Path file : filesIn(home)) {
            Files.setPosixFilePermissions(file, PUBLIC);
        }
    }

    /** Lists a directory tree, including its root and excluding symbolic links. */
    static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> !Files.isSymbolicLink(file)).toList();
        }
    }

    private static String archiveChecksum() throws IOException {
        try (var archive = new CheckedInputStream(openArchive(), new CRC32())) {
            archive.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(archive.getChecksum().getValue());
        }
    }

    private static InputStream openArchive() throws IOException {
        String system = System.getProperty("os.name").replace("Mac OS X", "Darwin");
        String processor = System.getProperty("os.arch");
        try {
            return DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system, processor);
        } catch (IllegalStateException e) {
            throw new IOException(
                    "This build has no embedded PostgreSQL for " + system + " on " + processor
                            + ". See docs/install.md for the supported platforms, or set BOOKPOST_DB_URL.",
                    e);
        }
    }
}
