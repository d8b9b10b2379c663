package dev.bookpost.outbox;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.http.outbox.console.standalone.ConsoleRequest;
import dev.bookpost.http.outbox.console.standalone.PasswordGate;
import dev.bookpost.http.outbox.console.standalone.StandaloneConsole;
import dev.bookpost.http.outbox.console.standalone.StandaloneTexts;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.wiring.outbox.EmailPreviews;
import dev.bookpost.wiring.outbox.TestEmails;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operators' web pages for an outbox, as a method from a request to a response that any HTTP server can call. It checks
 * the password and the origin of changes, and sets its own security headers. {@link JdkConsoleHandler} serves it with the
 * JDK's server. It is thread-safe.
 *
 * <p>These limits keep its pages quick in a large outbox:
 *
 * <ul>
 *   <li>Some searches, such as one by domain, cover 50,000 emails at a time. Their bulk actions and exports still cover all emails.
 *   <li>The tab Undelivered counts and lists the latest 10,000 open losses that match its search.
 *       A confirmation groups up to 10,000, and says so if its action covers more.
 *   <li>Overview finds its causes and deadlines among the latest 50,000 bounced emails and 50,000 skipped ones that are open.
 *   <li>Overview looks for emails that are out of date among the latest 500 dead and 25 bounced ones. Resend all skips older ones too.
 *   <li>While another tab is open, the count on Undelivered may be only a lower bound, such as 100+.
 *   <li>A long action takes several requests of about ten seconds.
 *   <li>An email's page lists its addresses and attachments only if its stored contents take at most 8 MiB.
 * </ul>
 */
@NullMarked
public final class OutboxConsole {

    /**
     * The HTTP response that your server must send back.
     *
     * @param status the HTTP status code
     * @param headers must all be set, replacing any of the same name
     * @param body the bytes to write, which are empty for a redirect
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Response(int status, Map<String, String> headers, byte[] body) {}

    /**
     * A {@link Response} whose body is produced while it is read.
     *
     * @param status the HTTP status code
     * @param headers must all be set, replacing any of the same name
     * @param length the size of the body in bytes, or -1 if it is not known yet
     * @param body the bytes to write. It holds no connection between reads
     */
    public record StreamedResponse(int status, Map<String, String> headers, long length, InputStream body) {}

    /** An HTTP request for {@link OutboxConsole#handle}, independent of any server's API. */
    public static final class Request {

        private final ConsoleRequest request;

        private Request(ConsoleRequest request) {
            this.request = request;
        }

        /**
         * Describes a request to the console's path or anything below it.
         *
         * @param path from the root of your application, without its context path
         * @param query the query string, still URL-encoded, or null if there is none
         * @param header looks up a request header by name, ignoring case, and returns null if there is none
         * @param body a URL-encoded form of up to 64 KiB. It is read only after the visitor has been let in
         */
        public static Request of(
                String method,
                String path,
                @Nullable String query,
                Function<String, @Nullable String> header,
                InputStream body) {
            return new Request(new ConsoleRequest(method, path, query, header, body, null, Map.of()));
        }

        /**
         * Returns a copy that is let in to a console that is {@link Builder#behindOwnLogin}. Call it only after you
         * have checked that this user may operate the outbox. The log of actions shows the name.
         */
        public Request signedInAs(String operator) {
            return with(operator, request.hiddenFields());
        }

        /** Returns a copy whose response has your framework's CSRF token in every form. */
        public Request withCsrfToken(String parameterName, String token) {
            return with(request.user(), Map.of(parameterName, token));
        }

        private Request with(@Nullable String user, Map<String, String> hiddenFields) {
            return new Request(new ConsoleRequest(
                    request.method(),
                    request.path(),
                    request.query(),
                    request.header(),
                    request.body(),
                    user,
                    hiddenFields));
        }
    }

    /** Configures a console. It needs either {@link #password} or {@link #behindOwnLogin}. */
    public static final class Builder {

        private static final Pattern PATH = Pattern.compile("(/[\\w~-][\\w.~-]*)+");

        private final JdbcMailOutbox outbox;
        private String path = "/outbox";
        private @Nullable PasswordGate gate;
        private boolean isBehindOwnLogin;
        private boolean isReadOnly;
        private boolean showsContents;
        private ZoneId zone = ZoneId.systemDefault();
        private StandaloneTexts.Settings settings = StandaloneTexts.Settings.BUILDER;

        private Builder(JdbcMailOutbox outbox) {
            this.outbox = outbox;
        }

        /**
         * Sets where your application serves the console. The default is {@code /outbox}.
         *
         * @throws IllegalArgumentException unless it is like {@code /admin/outbox}, without a trailing slash
         */
        public Builder path(String path) {
            EmailLimits.require(
                    PATH.matcher(path).matches(),
                    "The console's path must be like /outbox or /admin/outbox, without a trailing slash");
            this.path = path;
            return this;
        }

        /**
         * Asks for this user and password with HTTP Basic, so serve the console over HTTPS. The manual's sample password works only
         * while all emails are captured.
         *
         * @throws IllegalArgumentException if the password has fewer than 16 characters, or the user is blank or
         *     contains a colon
         */
        public Builder password(String user, String password) {
            gate = new PasswordGate(user, password);
            return this;
        }

        /** Leaves signing in to your application. Only requests with {@link Request#signedInAs} are let in. */
        public Builder behindOwnLogin() {
            isBehindOwnLogin = true;
            return this;
        }

        /** Sets whether every change is refused, including test emails. The default is false. */
        public Builder readOnly(boolean readOnly) {
            isReadOnly = readOnly;
            return this;
        }

        /**
         * Sets whether bodies and the inbox's subjects are shown, which can hold codes and links. It also lets operators send a copy to
         * another address. The default is false.
         */
        public Builder showContents(boolean show) {
            showsContents = show;
            return this;
        }

        /** Sets the zone in which times are shown. The default is the JVM's. */
        public Builder timeZone(ZoneId zone) {
            this.zone = zone;
            return this;
        }

        /** Makes advice name Spring Boot's properties instead of the builder's methods. */
        public Builder namingSpringProperties() {
            settings = StandaloneTexts.Settings.SPRING;
            return this;
        }

        /**
         * Returns the console.
         *
         * @throws IllegalStateException unless exactly one way to sign in was chosen
         */
        public OutboxConsole build() {
            if ((gate == null) != isBehindOwnLogin) {
                throw new IllegalStateException(
                        "The console needs either password(...) or behindOwnLogin(), but not both");
            }
            outbox.operationsOf(new Operator("", false, false));
            StandaloneConsole.Options options = new StandaloneConsole.Options(
                    path,
                    gate,
                    outbox.captureMode(),
                    isReadOnly,
                    showsContents,
                    zone,
                    new StandaloneTexts(
                            settings, outbox.wiring().sending().providers().source() != null));
            return new OutboxConsole(new StandaloneConsole(
                    options, backendOf(outbox), outbox.wiring().clock()));
        }
    }

    private final StandaloneConsole console;

    private OutboxConsole(StandaloneConsole console) {
        this.console = console;
    }

    /** Begins a console for this outbox, which need not be sending. */
    public static Builder builder(JdbcMailOutbox outbox) {
        return new Builder(outbox);
    }

    private static StandaloneConsole.Backend backendOf(JdbcMailOutbox outbox) {
        Sending sending = outbox.wiring().sending();
        EmailAddress sender = sending.defaultFrom();
        Duration deadline = outbox.options().dispatching().sendDeadline();
        return new StandaloneConsole.Backend(
                outbox::operationsOf,
                new EmailPreviews(
                        new ApplicationComposer(sender, sending.fromName()),
                        outbox.wiring().key()),
                sender == null ? List.of("to", "from") : List.of("to"),
                (addresses, language) -> new TestEmails(
                                sending.providers(), requireNonNull(addresses.getOrDefault("from", sender)), deadline)
                        .runAll(requireNonNull(addresses.get("to")), language),
                outbox::wakeUp,
                outbox.alertCheck(),
                outbox.runtime.process(outbox.providers::primaryProvider));
    }

    /** Answers a request. It blocks while it uses the database, and for a second after a wrong password. */
    public Response handle(Request request) {
        StreamedResponse response = stream(request);
        try (InputStream body = response.body()) {
            return new Response(response.status(), response.headers(), body.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Answers a request as {@link #handle} does, without holding a large export in memory. */
    public StreamedResponse stream(Request request) {
        ConsoleResponse response = console.handle(request.request);
        return new StreamedResponse(
                response.status(),
                response.headers(),
                response.rest().hasNext() ? -1 : response.body().length,
                response.open());
    }
}
