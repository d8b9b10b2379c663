package dev.bookpost.smtp.outbox.capture;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.bookpost.domain.outbox.contents.PayloadCipher;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the parts of a captured email into ASCII, which any database can hold, and encrypts them if there is a key.
 * Compression keeps a message about as small as it was in the queue, and so within the database's packet limit.
 */
@NullMarked
record CaptureEncoding(PayloadCipher cipher) {

    /** The cipher encrypts the members whose names end in "token". */
    private static final String START = "{\"token\":\"";

    private static final String END = "\"}";

    String encode(byte[] bytes) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(Base64.getEncoder().wrap(encoded))) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return cipher.encrypt(START + encoded.toString(US_ASCII) + END);
    }

    /** Returns nothing if the text was encrypted with another key. */
    Optional<byte[]> decode(String stored) {
        return cipher.decrypt(stored).map(json -> {
            byte[] compressed =
                    Base64.getDecoder().decode(json.substring(START.length(), json.length() - END.length()));
            try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
