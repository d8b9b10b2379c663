package dev.bookpost.smtp.outbox.mime;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import org.eclipse.angus.mail.util.MailStreamProvider;
import org.jspecify.annotations.NullMarked;

/** Encodes Base64 in blocks. The mail client writes bodies byte by byte, and its own encoder is slow at that. */
@NullMarked
public final class FastStreams extends MailStreamProvider {

    /** Whole lines of 57 bytes, so that a large attachment is never held twice. */
    private static final int BLOCK_BYTES = 57 * 512;

    @Override
    public OutputStream outputBase64(OutputStream out) {
        ByteArrayBuilder bytes = new ByteArrayBuilder(); // the JDK's takes a lock for each byte
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                if (bytes.size() == BLOCK_BYTES) {
                    writeBlock();
                    out.write(new byte[] {'\r', '\n'});
                }
                bytes.append(b);
            }

            @Override
            public void flush() throws IOException { // the end: the mail client does not close it
                writeBlock();
                out.flush();
            }

            private void writeBlock() throws IOException {
                out.write(Base64.getMimeEncoder().encode(bytes.toByteArray()));
                bytes.reset();
            }
        };
    }
}
