package dev.bookpost.smtp.outbox.mime;

import jakarta.activation.DataHandler;
import jakarta.activation.DataSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;

/** Presents an {@link EncodedBody} to the mail client as the content of a message. */
@NullMarked
final class EncodedBodyHandler extends DataHandler {

    private final EncodedBody body;

    EncodedBodyHandler(EncodedBody body) {
        super(new Source(body));
        this.body = body;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        if (out instanceof MessageStream message && !body.hasLeadingDot()) {
            message.writeUnchecked(body.content());
        } else {
            super.writeTo(out);
        }
    }

    private record Source(EncodedBody body) implements DataSource {

        @Override
        public InputStream getInputStream() {
            return new SequenceInputStream(Collections.enumeration(
                    body.content().stream().map(ByteArrayInputStream::new).toList()));
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            throw new IOException("The body is read-only");
        }

        @Override
        public String getContentType() {
            return body.type();
        }

        @Override
        public String getName() {
            return "";
        }
    }
}
