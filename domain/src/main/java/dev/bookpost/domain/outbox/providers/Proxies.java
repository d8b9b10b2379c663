package dev.bookpost.domain.outbox.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Chooses a proxy from the JVM's proxy properties, or else from {@code HTTPS_PROXY} and {@code NO_PROXY}. */
@NullMarked
public final class Proxies extends ProxySelector {

    private static final Pattern PROXY_URL =
            Pattern.compile("(?i)(?:http://)?(?:(?!\\w+://)(.*)@)?([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");
    private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);

    private final @Nullable ProxySelector jvm;
    private final @Nullable Proxy proxy;
    private final @Nullable String login;
    private final List<String> exceptions;

    public Proxies(@Nullable ProxySelector jvm, Map<String, String> environment) {
        this.jvm = jvm;
        exceptions = List.of(
                variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+"));
        String url = variable(environment, "HTTPS_PROXY");
        Matcher parts = PROXY_URL.matcher(url);
        if (url.isEmpty()) {
            proxy = null;
            login = null;
        } else if (parts.matches() && portOf(parts) <= 65_535) {
            proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group(2), portOf(parts)));
            login = parts.group(1) == null ? null : decode(parts.group(1));
        } else {
            throw new IllegalArgumentException(
                    "HTTPS_PROXY must look like http://HOST:PORT or http://USER:PASSWORD@HOST:PORT.");
        }
    }

    public static Proxies fromEnvironment() {
        // The JVM's settings also decide which hosts to reach directly.
        return new Proxies(getDefault(), System.getProperty("https.proxyHost") == null ? System.getenv() : Map.of());
    }

    private static String variable(Map<String, String> environment, String name) {
        String lowerCase =
                environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip();
        return lowerCase.isEmpty() ? environment.getOrDefault(name, "").strip() : lowerCase;
    }

    private static int portOf(Matcher parts) {
        return Integer.parseInt(requireNonNullElse(parts.group(3), "80"));
    }

    private static String decode(String login) {
        return URLDecoder.decode(login.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    @Override
    public List<Proxy> select(URI uri) {
        List<Proxy> configured = jvm == null ? DIRECT : jvm.select(uri);
        if (configured.stream().anyMatch(candidate -> candidate.type() == Proxy.Type.HTTP)) {
            return configured;
        }
        return proxy == null || !uri.getScheme().equals("https") || isException(uri) ? DIRECT : List.of(proxy);
    }

    /** Whether a request goes through {@code HTTPS_PROXY}, rather than directly or through the JVM's proxy. */
    public boolean usesEnvironmentFor(URI uri) {
        return proxy != null && select(uri).contains(proxy);
    }

    private boolean isException(URI uri) {
        String host = "." + uri.getHost().toLowerCase(Locale.ROOT);
        String hostAndPort = host + ":" + (uri.getPort() < 0 ? 443 : uri.getPort());
        return exceptions.contains("*")
                || exceptions.stream()
                        .map(entry -> "." + entry.replaceFirst("^\\*?\\.", ""))
                        .anyMatch(suffix -> host.endsWith(suffix) || hostAndPort.endsWith(suffix));
    }

    /** Returns the Proxy-Authorization header for a request, if its proxy has a login. */
    public Optional<String> authorizationFor(URI uri) {
        return Optional.ofNullable(login)
                .filter(present -> usesEnvironmentFor(uri))
                .map(present -> "Basic " + Base64.getEncoder().encodeToString(present.getBytes(UTF_8)));
    }

    /** Names the host of a request, and its proxy. */
    public String describeRoute(URI uri) {
        return select(uri).getFirst().address() instanceof InetSocketAddress via
                ? uri.getAuthority() + " through the proxy " + via.getHostString() + ":" + via.getPort()
                : uri.getAuthority();
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // There is no other proxy to try.
    }
}
