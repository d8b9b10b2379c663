package dev.bookpost.http.outbox.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to a {@link StandaloneConsole}.
 *
 * @param path as it was sent, from the root of the application
 * @param header looks up a header by name, ignoring case
 * @param user whom the host has signed in and found to be an operator, if anyone
 * @param hiddenFields see {@link Visit}
 */
public record ConsoleRequest(
        String method,
        String path,
        @Nullable String query,
        Function<String, @Nullable String> header,
        InputStream body,
        @Nullable String user,
        Map<String, String> hiddenFields) {

    private static final int MAX_FORM_BYTES = 64 * 1024;

    boolean isChange() {
        return !method.equals("GET") && !method.equals("HEAD");
    }

    /** Browsers send cookies and Basic passwords with other sites' forms too. A client without either header is no browser. */
    boolean isFromOtherSite() {
        String site = header.apply("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String origin = header.apply("Origin");
        // Another site's form cannot set a header, so the proxy's is safe to believe here.
        return origin != null
                && Stream.of("Host", "X-Forwarded-Host")
                        .flatMap(name -> Stream.ofNullable(header.apply(name)))
                        .map(hosts -> hosts.split(",", 2)[0].strip())
                        .noneMatch(host -> origin.equalsIgnoreCase("https://" + host)
                                || origin.equalsIgnoreCase("http://" + host));
    }

    Map<String, List<String>> queryParameters() {
        return decode(requireNonNullElse(query, ""));
    }

    /** Reads the body, so call it once, and only for a visitor who has been let in. */
    Map<String, List<String>> formParameters() {
        try {
            byte[] form = body.readNBytes(MAX_FORM_BYTES + 1);
            if (form.length > MAX_FORM_BYTES) {
                throw new ConsoleError(413, "refusal.invalid-request");
            }
            return decode(new String(form, UTF_8));
        } catch (IOException e) {
            throw ConsoleError.invalid("refusal.invalid-request");
        }
    }

    private static Map<String, List<String>> decode(String encoded) {
        Map<String, List<String>> values = new HashMap<>();
        try {
            for (String pair : encoded.split("&", -1)) {
                String[] parts = pair.split("=", 2);
                values.computeIfAbsent(URLDecoder.decode(parts[0], UTF_8), name -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
        } catch (IllegalArgumentException e) {
            throw ConsoleError.invalid("refusal.invalid-request");
        }
        return values;
    }
}
