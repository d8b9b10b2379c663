package dev.bookpost.http.studio.csv;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;

/** Limits the size of an uploaded member list. */
@NullMarked
public final class MemberCsv {
    public static final int MAX_BYTES = 10 * 1024 * 1024;

    private MemberCsv() {}

    /** Reads an upload, refusing one that is too large. */
    public static byte[] readLimited(InputStream upload) throws IOException {
        byte[] file = upload.readNBytes(MAX_BYTES + 1);
        if (file.length > MAX_BYTES) {
            throw tooLarge();
        }
        return file;
    }

    public static Refusal tooLarge() {
        return Refusal.because(Code.PAYLOAD_TOO_LARGE, "fault.csv.size");
    }
}
