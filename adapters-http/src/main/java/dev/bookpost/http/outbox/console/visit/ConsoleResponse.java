package dev.bookpost.http.outbox.console.visit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What a host sends back, apart from the headers that it adds to every response.
 *
 * @param rest further parts of the body, which are produced while it is being sent
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ConsoleResponse(int status, Map<String, String> headers, byte[] body, Iterator<byte[]> rest) {

    private static final String HTML = "text/html; charset=utf-8";
    private static final String POLICY = "Content-Security-Policy";

    /** The page that a link opens is not sandboxed, or its forms would not work. */
    private static final String SANDBOX = "sandbox allow-popups allow-popups-to-escape-sandbox; default-src 'none';"
            + " style-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'self'; img-src data: ";

    private static final Pattern DOCTYPE = Pattern.compile("(?i)(\\s*+<!doctype[\\w\\s\"/.:-]{0,200}>)?");
    private static final Pattern CONNECTING_TAG =
            Pattern.compile("(?i)<(link|i?frame|fencedframe|object|embed)(?=[\\s/>])");
    private static final Pattern SAME_TAB = Pattern.compile("(?i)(target=[\"']?)_(self|top|parent)");

    public ConsoleResponse(int status, Map<String, String> headers, byte[] body) {
        this(status, headers, body, Collections.emptyIterator());
    }

    /** Returns the whole body, which can be read once. */
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes no Iterator.
    public InputStream open() {
        return new SequenceInputStream(
                new ByteArrayInputStream(body), new SequenceInputStream(new Enumeration<InputStream>() {
                    @Override
                    public boolean hasMoreElements() {
                        return rest.hasNext();
                    }

                    @Override
                    public InputStream nextElement() {
                        return new ByteArrayInputStream(rest.next());
                    }
                }));
    }

    public ConsoleResponse followedBy(Iterator<byte[]> parts) {
        return new ConsoleResponse(status, headers, body, parts);
    }

    /** Replaces the elements for which a browser opens a connection before it checks the security policy. */
    public static String withoutConnections(String email) {
        return CONNECTING_TAG.matcher(email).replaceAll("<param");
    }

    public static ConsoleResponse of(int status, String contentType, byte[] body) {
        return new ConsoleResponse(status, Map.of("Content-Type", contentType), body);
    }

    public static ConsoleResponse html(int status, String page) {
        return of(status, HTML, page.getBytes(UTF_8));
    }

    static ConsoleResponse redirect(String url) {
        return new ConsoleResponse(303, Map.of("Location", url), new byte[0]);
    }

    /** An email's HTML runs no script, fetches nothing, and opens its links in a new tab. */
    public static ConsoleResponse sandboxed(String email) {
        return sandboxed(email, "");
    }

    /** Takes the sources, besides data URLs, from which it may load images. */
    public static ConsoleResponse sandboxed(String email, String imageSources) {
        String html = DOCTYPE.matcher(
                        SAME_TAB.matcher(withoutConnections(email)).replaceAll("$1_blank"))
                .replaceFirst("$0<base target=\"_blank\">");
        return html(200, html)
                .with(POLICY, (SANDBOX + imageSources).strip())
                .with("X-Frame-Options", "SAMEORIGIN")
                .with("X-DNS-Prefetch-Control", "off")
                .with("Referrer-Policy", "no-referrer");
    }

    public static ConsoleResponse plainText(byte[] text) {
        return of(200, "text/plain; charset=utf-8", text).with(POLICY, "sandbox; default-src 'none'");
    }

    /** Is never shown in the browser, whatever its type. */
    public static ConsoleResponse download(String fileName, byte[] content) {
        String encoded = URLEncoder.encode(fileName, UTF_8).replace("+", "%20").replace("*", "%2A");
        return of(200, "application/octet-stream", content)
                .with("Content-Disposition", "attachment; filename*=UTF-8''" + encoded)
                .with(POLICY, "sandbox; default-src 'none'");
    }

    public ConsoleResponse with(String header, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(header, value);
        return new ConsoleResponse(status, all, body, rest);
    }
}
