package dev.bookpost.http.outbox.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.console.DatabaseProbe;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.outbox.search.InvalidCursorException;
import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleHost;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Parameters;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console in someone else's application: one gate before all routes, and its own layout, assets and security headers.
 *
 * <p>Its links are relative. Behind a proxy that renames the last segment of its path, it must be opened with a
 * trailing slash.
 */
public final class StandaloneConsole {

    private static final Logger log = LoggerFactory.getLogger(StandaloneConsole.class);

    private static final String LOCKED =
            "The console is locked, because the manual's sample password works only while all emails are captured."
                    + " Set a secret password.";
    private static final String NO_DATABASE = "standalone.no-database";
    private static final Pattern LANGUAGE_COOKIE = Pattern.compile("(?:^|; ?)bookpost_console_language=(\\w+)");
    private static final Set<String> ASSETS = Set.of("/assets/console.css", "/assets/console.js", Console.BULK_SCRIPT);
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; frame-src 'self';"
                    + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Frame-Options",
            "DENY",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    /**
     * How a host has set up the console.
     *
     * @param path from the root of the application, without a trailing slash
     * @param gate null if the host signs operators in
     * @param captureMode that of the process that serves the console
     */
    public record Options(
            String path,
            @Nullable PasswordGate gate,
            CaptureMode captureMode,
            boolean isReadOnly,
            boolean showsContents,
            ZoneId zone,
            StandaloneTexts texts) {}

    /**
     * The outbox that it shows.
     *
     * @param testFields see {@link ConsoleHost}, also for {@code sendTest}
     * @param afterChange lets this process's dispatcher look for due emails
     */
    public record Backend(
            Function<Operator, Operations> operations,
            MailPreview preview,
            List<String> testFields,
            BiFunction<Map<String, EmailAddress>, Locale, List<ProviderCheck>> sendTest,
            Runnable afterChange,
            Optional<AlertChannelCheck> alerts,
            OwnProcess process) {}

    /** The model of the layout and of the error page. */
    public record Layout(
            Words words, String home, String otherLanguage, String title, String content, boolean isLive) {}

    private final Console console = new Console();
    private final Options options;
    private final Backend backend;
    private final InstantSource clock;
    private final DatabaseProbe database;

    public StandaloneConsole(Options options, Backend backend, InstantSource clock) {
        this.options = options;
        this.backend = backend;
        this.clock = clock;
        database = new DatabaseProbe(
                backend.process().connections(),
                () -> backend.operations().apply(new Operator("", false, false)).now());
        if (isLocked(options)) {
            log.warn(LOCKED);
        }
    }

    private static boolean isLocked(Options options) {
        PasswordGate gate = options.gate();
        return gate != null && gate.isLocked(options.captureMode());
    }

    /** Answers any request, and throws nothing. */
    public ConsoleResponse handle(ConsoleRequest request) {
        ConsoleResponse response = passGate(request);
        Map<String, String> headers = new LinkedHashMap<>(SECURITY_HEADERS);
        headers.putAll(response.headers());
        return request.method().equals("HEAD")
                ? new ConsoleResponse(response.status(), headers, new byte[0])
                : new ConsoleResponse(response.status(), headers, response.body(), response.rest());
    }

    private ConsoleResponse passGate(ConsoleRequest request) {
        PasswordGate gate = options.gate();
        if (isLocked(options)) {
            return refuse(403, LOCKED);
        }
        String user = gate == null
                ? request.user()
                : gate.admit(request.header().apply("Authorization")).orElse(null);
        if (user == null) {
            return gate == null ? refuse(403, "Forbidden") : askForPassword(request);
        }
        String root = options.path();
        if (!request.path().equals(root) && !request.path().startsWith(root + "/")) {
            return refuse(404, "Not found");
        }
        return new Exchange(request, request.path().substring(root.length())).answer(user);
    }

    /**
     * Asks only below the console's path. A browser sends the password to the whole directory of the URL that asked for
     * it, and the directory of {@code /outbox} is the whole site.
     */
    private ConsoleResponse askForPassword(ConsoleRequest request) {
        if (request.path().startsWith(options.path() + "/")) {
            return refuse(401, "Unauthorized").with("WWW-Authenticate", "Basic realm=\"Outbox\", charset=\"UTF-8\"");
        }
        if (!request.path().equals(options.path())) {
            return refuse(404, "Not found");
        }
        String query = request.query() == null ? "" : "?" + request.query();
        return new ConsoleResponse(307, Map.of("Location", rootWithSlash() + query), new byte[0]);
    }

    /** Returns the link from {@code /outbox} to {@code /outbox/}. */
    private String rootWithSlash() {
        return "." + options.path().substring(Math.max(0, options.path().lastIndexOf('/'))) + "/";
    }

    private static ConsoleResponse refuse(int status, String text) {
        return ConsoleResponse.of(status, "text/plain; charset=utf-8", text.getBytes(UTF_8));
    }

    /** Returns the values of the route's placeholders, or nothing if the path is another. */
    private static Optional<Map<String, List<String>>> match(String route, String path) {
        String[] expected = route.split("/", -1);
        String[] given = path.equals("/") ? new String[] {""} : path.split("/", -1);
        Map<String, List<String>> values = new HashMap<>();
        for (int i = 0; i < expected.length && expected.length == given.length; i++) {
            if (expected[i].startsWith("{")) {
                values.put(expected[i].substring(1, expected[i].length() - 1), List.of(given[i]));
            } else if (!expected[i].equals(given[i])) {
                return Optional.empty();
            }
        }
        return expected.length == given.length ? Optional.of(values) : Optional.empty();
    }

    /** One request from a visitor who has been let in. */
    private final class Exchange implements ConsoleHost {

        private final ConsoleRequest request;
        private final String path;
        private final Optional<Locale> chosenLanguage;
        private final Words words;

        Exchange(ConsoleRequest request, String path) {
            this.request = request;
            this.path = path;
            chosenLanguage = Stream.of(query().split("&", -1))
                    .filter(pair -> pair.startsWith("language="))
                    .map(pair -> StandaloneTexts.bestOf(pair.substring(pair.indexOf('=') + 1)))
                    .findFirst();
            Matcher cookie =
                    LANGUAGE_COOKIE.matcher(requireNonNullElse(request.header().apply("Cookie"), ""));
            String wanted = cookie.find()
                    ? cookie.group(1)
                    : requireNonNullElse(request.header().apply("Accept-Language"), "en");
            Locale language = chosenLanguage.orElseGet(() -> StandaloneTexts.bestOf(wanted));
            words = new Words(options.texts().patterns(language)::get, language, options.zone(), clock.instant());
        }

        private String query() {
            return requireNonNullElse(request.query(), "");
        }

        ConsoleResponse answer(String user) {
            try {
                if (request.isChange() && (options.isReadOnly() || request.isFromOtherSite())) {
                    return error(403, options.isReadOnly() ? "standalone.read-only" : "standalone.other-site");
                }
                ConsoleResponse response =
                        ASSETS.contains(path) && !request.isChange() ? Console.asset(path) : route(user);
                return chosenLanguage
                        .map(language -> response.with(
                                "Set-Cookie",
                                "bookpost_console_language=" + language
                                        + "; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax"))
                        .orElse(response);
            } catch (ConsoleError e) {
                return error(e.status(), e.key(), e.field(words));
            } catch (Operator.NotPermitted e) {
                return error(403, "mail.hidden");
            } catch (InvalidCursorException e) {
                return error(400, "fault.unreadable", "cursor");
            } catch (RuntimeException e) {
                log.warn("The console could not answer a request", e);
                return error(503, DatabaseProbe.isConnectionFailure(e) ? NO_DATABASE : "refusal.unavailable");
            }
        }

        private ConsoleResponse route(String user) {
            List<Console.Route> here = console.routes().stream()
                    .filter(route -> match(route.path(), path).isPresent())
                    .toList();
            String method = request.isChange() ? request.method() : "GET";
            Console.Route route = here.stream()
                    .filter(each -> each.method().equals(method))
                    .findFirst()
                    .orElse(null);
            if (route == null) {
                return here.isEmpty()
                        ? error(404, "refusal.not-found")
                        : error(405, "refusal.method-not-allowed")
                                .with(
                                        "Allow",
                                        here.stream().map(Console.Route::method).collect(Collectors.joining(", ")));
            }
            Map<String, List<String>> values =
                    request.isChange() ? request.formParameters() : request.queryParameters();
            values.putAll(match(route.path(), path).orElseThrow());
            if (!database.answers()) {
                return error(503, NO_DATABASE);
            }
            Operations operations =
                    backend.operations().apply(new Operator(user, !options.isReadOnly(), options.showsContents()));
            boolean isRefresh = request.header().apply("HX-Request") != null;
            ConsoleResponse response = route.handler()
                    .apply(new Visit(
                            process().connections().applyTo(operations),
                            this,
                            words,
                            new Parameters(values),
                            home(),
                            request.hiddenFields(),
                            isRefresh));
            if (request.isChange()) {
                backend.afterChange().run();
            }
            return response;
        }

        /** Links are relative, so that they work under any context path or proxy prefix. */
        private String home() {
            if (path.isEmpty()) {
                return rootWithSlash();
            }
            int depth = (int) path.chars().filter(character -> character == '/').count() - 1;
            return depth == 0 ? "./" : "../".repeat(depth);
        }

        private ConsoleResponse error(int status, String key, Object... arguments) {
            String text = words.text(key, arguments);
            return ConsoleResponse.html(status, layout(text, Visit.render("error", model(text, "", false)), false));
        }

        @Override
        public String layout(String title, String content, boolean isLive) {
            return Visit.render("layout", model(title, content, isLive));
        }

        private Layout model(String title, String content, boolean isLive) {
            String otherLanguage = Stream.of(query().split("&", -1))
                    .filter(pair -> !pair.isEmpty() && !pair.startsWith("language="))
                    .map(pair -> pair + "&")
                    .collect(Collectors.joining("", "?", "language=" + words.text("other.language.code")));
            return new Layout(words, home(), otherLanguage, title, content, isLive);
        }

        @Override
        public @Nullable String header(String name) {
            return request.header().apply(name);
        }

        @Override
        public Optional<AlertChannelCheck> alerts() {
            return backend.alerts();
        }

        @Override
        public OwnProcess process() {
            return backend.process();
        }

        @Override
        public MailPreview preview() {
            return backend.preview();
        }

        @Override
        public String nameOfSetting(String variable) {
            return options.texts().withOwnNames(variable);
        }

        @Override
        public List<String> testFields() {
            return backend.testFields();
        }

        @Override
        public List<ProviderCheck> sendTest(Map<String, EmailAddress> addresses) {
            return backend.sendTest().apply(addresses, words.locale());
        }
    }
}
