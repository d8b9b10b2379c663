package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.wiring.outbox.ProviderChoice;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How emails are sent, and from whom. The addresses are those of the builder's methods with the same names. */
@NullMarked
record Sending(
        ProviderChoice providers,
        @Nullable EmailAddress from,
        @Nullable String fromName,
        @Nullable EmailAddress fallbackFrom,
        Map<EmailAddress, String> spellings) {

    @Nullable
    EmailAddress defaultFrom() {
        return from == null ? fallbackFrom : from;
    }

    /** Whether the library composes the emails, and therefore needs a sender for each. */
    boolean composesEmails() {
        return providers.gateway() == null
                && (providers.server() != null || providers.url() != null || providers.source() != null);
    }

    void warnAboutUnencryptedLogins() {
        if (providers.server() != null
                && providers.gateway() == null
                && !providers.options().client().triesStartTls()) {
            MailServer.warnAboutUnencryptedLogin(providers.server());
        }
        providers
                .urls()
                .filter(ProviderUrl::isSmtp)
                .map(SmtpProviders::relay)
                .forEach(MailServer::warnAboutUnencryptedLogin);
    }

    /** Says where emails go, for the log. It includes no credentials. */
    String describe() {
        if (providers.captureMode() == CaptureMode.ALL) {
            return "then captured";
        }
        Relay server = providers.server();
        if (providers.gateway() != null) {
            return "sent in the background through the application's gateway";
        }
        if (providers.url() != null) {
            return "sent in the background through " + providers.url();
        }
        if (providers.source() != null) {
            return "sent in the background through the server of the MailServerSource";
        }
        return server == null
                ? "published to Kafka"
                : "sent in the background through " + server.host() + ":" + server.port();
    }
}
