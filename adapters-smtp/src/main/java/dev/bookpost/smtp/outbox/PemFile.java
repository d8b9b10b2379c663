package dev.bookpost.smtp.outbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the blocks of a PEM file, whatever its line endings and whatever surrounds them. */
@NullMarked
final class PemFile {

    private PemFile() {}

    /** Returns at least one block with this label. */
    static List<byte[]> read(Path file, String label) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException("Could not read " + file + ".");
        }
        String begin = "-----BEGIN " + label + "-----";
        Matcher block =
                Pattern.compile(begin + "([^-]+)-----END").matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        List<byte[]> blocks = new ArrayList<>();
        try {
            while (block.find()) {
                blocks.add(Base64.getMimeDecoder().decode(block.group(1)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: it contains invalid Base64.", e);
        }
        if (blocks.isEmpty()) {
            throw new IOException(file + " must be an ASCII PEM file with a block that starts with " + begin + ".");
        }
        return blocks;
    }
}
