package dev.bookpost.http.studio.pages;

import dev.bookpost.http.server.RequestKind;
import org.jspecify.annotations.NullMarked;

/**
 * The timetable for a frame on the studio's own site. Any site may frame it, which is safe because it is the same for everyone and has no
 * form. {@link Pages} reads and sets no cookie at its path, also for an error page.
 */
@NullMarked
public final class EmbeddedTimetable {

    private EmbeddedTimetable() {}

    /** Returns the HTML that an owner pastes into her site. */
    public static String html(Page page) {
        return "<iframe src=\"%s\" title=\"%s\" width=\"100%%\" height=\"700\" style=\"border: 0\"></iframe>"
                .formatted(page.publicUrl() + RequestKind.EMBEDDED_PATH, page.text("timetable"));
    }
}
