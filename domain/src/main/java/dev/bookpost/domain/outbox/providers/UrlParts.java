package dev.bookpost.domain.outbox.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The decoded parts of a provider URL. {@link java.net.URI} is of no use here: it rejects or misreads secrets that contain
 * a slash or an at sign, and its exceptions quote them.
 *
 * @param port zero if there is none
 */
@NullMarked
record UrlParts(
        String scheme,
        @Nullable String user,
        @Nullable String password,
        String host,
        int port,
        Map<String, String> parameters) {

    static final String ESCAPES = "In a secret, write % as %25, ? as %3F, & as %26 and a space as %20.";

    private static final int MAX_LENGTH = 4096;
    private static final Pattern URL = Pattern.compile("([A-Za-z]+)://(?:([^?]*)@)?([^?@]*?)/?(?:\\?(.*))?");
    private static final Pattern HOST = Pattern.compile("(?:([\\w.-]+)|\\[([0-9A-Fa-f:.]+)])(?::(\\d{1,5}))?");
    private static final Pattern BLANK = Pattern.compile("[\\p{Z}\\p{C}]");
    private static final Pattern STRAY_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    static UrlParts of(String text) {
        require(text.length() <= MAX_LENGTH, "The provider URL must have at most " + MAX_LENGTH + " characters.");
        String url = text.replaceFirst("^\\uFEFF", "").strip();
        require(!BLANK.matcher(url).find(), "The provider URL contains a space or an invisible character. " + ESCAPES);
        Matcher parts = URL.matcher(url);
        require(parts.matches(), ProviderUrl.SCHEMES);
        Matcher host = HOST.matcher(parts.group(3));
        require(host.matches(), "The provider URL has no valid host or region after its credentials. " + ESCAPES);
        int port = host.group(3) == null ? 0 : Integer.parseInt(host.group(3));
        require(host.group(3) == null || (port > 0 && port <= 65_535), "The provider URL's port must be 1 to 65535.");
        String[] login = parts.group(2) == null ? new String[0] : parts.group(2).split(":", 2);
        return new UrlParts(
                parts.group(1).toLowerCase(Locale.ROOT),
                login.length > 0 ? decode(login[0]) : null,
                login.length > 1 ? decode(login[1]) : null,
                requireNonNullElse(host.group(1), host.group(2)),
                port,
                parameters(requireNonNullElse(parts.group(4), "")));
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            require(
                    pair.length == 2 && !pair[1].isEmpty(),
                    "The provider URL has a parameter without a value. " + ESCAPES);
            require(parameters.put(pair[0], decode(pair[1])) == null, "The provider URL repeats a parameter.");
        }
        return Map.copyOf(parameters);
    }

    /** A plus sign stays one: secrets in Base64 are pasted as they are. */
    private static String decode(String text) {
        require(!STRAY_PERCENT.matcher(text).find(), "The provider URL has a % that starts no escape. " + ESCAPES);
        String decoded = URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        require(
                decoded.chars().noneMatch(character -> character == 0xFFFD || Character.isISOControl(character)),
                "The provider URL has a % escape that is not printable UTF-8. " + ESCAPES);
        return decoded;
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    @Override
    public String toString() {
        return "a provider URL";
    }
}
