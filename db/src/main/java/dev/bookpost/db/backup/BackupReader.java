package dev.bookpost.db.backup;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.NullMarked;

/** Reads the format that {@link Backup} describes, one line at a time. */
@NullMarked
final class BackupReader implements AutoCloseable {

    private final Path file;
    private final BufferedReader lines;

    BackupReader(Path file) throws IOException {
        this.file = file;
        InputStream compressed = Files.newInputStream(file);
        try {
            InputStream text = new GZIPInputStream(compressed, Backup.BUFFER_BYTES);
            if (!Backup.MAGIC.equals(new String(text.readNBytes(Backup.MAGIC.length()), StandardCharsets.UTF_8))) {
                throw new ZipException("Unknown header");
            }
            lines = new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8));
        } catch (IOException e) {
            compressed.close();
            throw new IOException(
                    file
                            + " is truncated or is not a Bookpost backup. Use the file exactly as the backup command wrote it.",
                    e);
        }
    }

    /** Returns the next line, which must exist. */
    String line() throws IOException {
        try {
            return Optional.ofNullable(lines.readLine()).orElseThrow(EOFException::new);
        } catch (EOFException | ZipException e) {
            throw damaged();
        }
    }

    List<String> fields() throws IOException {
        return List.of(line().split("\t", -1));
    }

    /** Reads to the end of the file, where gzip verifies its checksum, and returns the characters skipped. */
    long skipToEnd() throws IOException {
        try {
            return lines.transferTo(Writer.nullWriter());
        } catch (EOFException | ZipException e) {
            throw damaged();
        }
    }

    IOException damaged() {
        return new IOException(file + " is truncated or damaged. Nothing was restored.");
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
