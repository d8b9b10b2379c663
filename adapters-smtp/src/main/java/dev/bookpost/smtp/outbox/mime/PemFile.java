package dev.bookpost.smtp.outbox.mime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads the blocks of a PEM file, whatever its line endings and whatever surrounds them. */
@NullMarked
public final class PemFile {

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;

    /** What precedes an RSA key in PKCS #8 (RFC 5208): version 0 and the algorithm rsaEncryption, in DER. */
    private static final byte[] RSA_HEADER = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

    private PemFile() {}

    /** Returns the file's private key in PKCS #8 format, which Java needs. Many DKIM tools write PKCS #1. */
    static byte[] readPrivateKey(Path file) throws IOException {
        String text = textOf(file);
        if (!text.contains("BEGIN PRIVATE KEY")) {
            if (text.contains("BEGIN ENCRYPTED") || text.contains("4,ENCRYPTED")) {
                throw new IOException(
                        "The key is encrypted. Decrypt it with: openssl pkey -in " + file + " -out decrypted.pem");
            }
            if (text.contains("BEGIN RSA PRIVATE KEY")) {
                byte[] pkcs1 = blocksIn(text, "RSA PRIVATE KEY", file).getFirst();
                return der(SEQUENCE, RSA_HEADER, der(OCTET_STRING, pkcs1));
            }
        }
        return blocksIn(text, "PRIVATE KEY", file).getFirst();
    }

    /** Encodes a value with a two-byte length, which suits RSA keys of every usable size. */
    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteBuffer value =
                ByteBuffer.allocate(4 + length).put((byte) tag).put((byte) 0x82).putShort((short) length);
        Stream.of(parts).forEach(value::put);
        return value.array();
    }

    /** Returns at least one block with this label. */
    public static List<byte[]> read(Path file, String label) throws IOException {
        return blocksIn(textOf(file), label, file);
    }

    private static String textOf(Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException("Could not read " + file + ".");
        }
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static List<byte[]> blocksIn(String text, String label, Path file) throws IOException {
        String begin = "-----BEGIN " + label + "-----";
        Matcher block = Pattern.compile(begin + "([^-]+)-----END").matcher(text);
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
