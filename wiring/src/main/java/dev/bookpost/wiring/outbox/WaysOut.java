package dev.bookpost.wiring.outbox;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.outbox.origins.WayOut.Kind;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds a process's {@link WayOut} in its settings. */
@NullMarked
public final class WaysOut {

    /** Some providers give all customers the same SMTP login, and tell them apart by the key alone. */
    private static final Set<String> SHARED_LOGINS = Set.of("apikey", "resend", "api", "emailapikey", "smtp_injection");

    /** A server, before the sender and the allow-list are considered. */
    private record Target(Kind kind, String name, String login, boolean isLocal) {

        static Target unknown(String name, boolean isLocal) {
            return new Target(Kind.UNKNOWN, name, "", isLocal);
        }
    }

    private WaysOut() {}

    /** Returns the way out of a process that sends without Kafka, or nothing if it has no provider. */
    public static Optional<WayOut> of(ProviderChoice choice, @Nullable EmailAddress sender) {
        String allowList = choice.captureMode() == CaptureMode.ALLOW_LIST ? " with an allow-list" : "";
        return target(choice)
                .map(target -> new WayOut(
                        target.kind(),
                        target.name() + allowList,
                        target.login(),
                        sender == null ? "" : sender.value(),
                        target.isLocal(),
                        choice.captureMode() != CaptureMode.OFF));
    }

    /** Returns the way out of a publisher or a consumer. The order of the brokers does not matter. */
    public static WayOut ofKafka(String brokers, String topic, CaptureMode capture) {
        List<String> each = Stream.of(brokers.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .sorted()
                .toList();
        boolean isLocal = each.stream()
                .map(broker -> broker.replaceAll("^\\w+://|:\\d+$", ""))
                .allMatch(Loopback::matches);
        String server = "Kafka topic " + topic + " at " + String.join(",", each);
        return new WayOut(Kind.TOPIC, server, "", "", isLocal, capture != CaptureMode.OFF);
    }

    private static Optional<Target> target(ProviderChoice choice) {
        if (choice.gateway() != null) {
            return Optional.of(Target.unknown("MailGateway", false));
        }
        if (choice.url() != null) {
            return Optional.of(target(choice.url()));
        }
        if (choice.source() != null) {
            return Optional.of(Target.unknown("MailServerSource", false));
        }
        return Optional.ofNullable(choice.server()).map(server -> smtp(server.host(), server.port(), server.user()));
    }

    private static Target target(ProviderUrl url) {
        if (url.isSmtp()) {
            return smtp(url.host(), url.port(), url.user().orElse(null));
        }
        String name = url.provider() == Provider.SES ? url.name() + " " + url.host() : url.name();
        return url.endpoint()
                .map(endpoint ->
                        Target.unknown(name + " at " + endpoint.getAuthority(), Loopback.matches(endpoint.getHost())))
                .orElseGet(() -> Target.unknown(name, url.isCapture()));
    }

    private static Target smtp(String host, int port, @Nullable String user) {
        String login = requireNonNullElse(user, "");
        Kind kind = SHARED_LOGINS.contains(login.toLowerCase(Locale.ROOT)) ? Kind.UNKNOWN : Kind.SERVER;
        return new Target(kind, host.toLowerCase(Locale.ROOT) + ":" + port, login, Loopback.matches(host));
    }
}
