package dev.bookpost.domain.outbox.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the {@code cid:} URLs with which an email's HTML refers to its inline images. */
@NullMarked
public final class ContentIds {
    public static final Pattern URL = Pattern.compile("(?i)cid:([^\\s\"')>]+)");

    private ContentIds() {}

    /** Whether a match of {@link #URL} refers to this Content-ID, as it is or percent-encoded (RFC 2392). */
    public static boolean refersTo(MatchResult url, @Nullable String contentId) {
        try {
            return url.group(1).equals(contentId)
                    || URLDecoder.decode(url.group(1).replace("+", "%2B"), UTF_8)
                            .equals(contentId);
        } catch (IllegalArgumentException notEncoded) {
            return false;
        }
    }

    /** Whether the HTML refers to this Content-ID. */
    public static boolean isUsedIn(@Nullable String html, String contentId) {
        return html != null && URL.matcher(html).results().anyMatch(url -> refersTo(url, contentId));
    }

    /** Whether the HTML shows the attachment with this name as an inline image, by referring to {@code cid:name}. */
    public static boolean isInline(String name, @Nullable String html) {
        return html != null
                && html.contains("cid:" + name)
                && Pattern.compile("cid:" + Pattern.quote(name) + "(?=[\"')>\\s])")
                        .matcher(html)
                        .find();
    }
}
