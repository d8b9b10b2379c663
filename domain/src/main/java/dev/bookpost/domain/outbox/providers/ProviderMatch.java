package dev.bookpost.domain.outbox.providers;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the provider behind a mail server or a URL. For example, {@code smtp.sendgrid.net} is always run by SendGrid, but
 * is treated as a plain mail server until its URL has a {@code webhookSecret}.
 *
 * @param owner who runs the server, which decides the advice that operators get
 * @param selected whose headers the emails get, whose events are read, and whose name the metrics show
 */
@NullMarked
public record ProviderMatch(Provider owner, Provider selected) {

    /** Recognises an SMTP server by its host. Resend is also recognised behind a proxy, because its user name is fixed. */
    public static ProviderMatch ofServer(String host, @Nullable String user) {
        Provider owner = "resend".equals(user) ? Provider.RESEND : ownerOf(host);
        return new ProviderMatch(owner, owner.isSelectedByDefault() ? owner : Provider.SMTP);
    }

    static ProviderMatch ofSmtpUrl(UrlParts url) {
        String name = url.parameters().get(ProviderUrl.PROVIDER);
        Provider selected = name == null ? impliedBy(url) : named(name);
        return new ProviderMatch(selected == Provider.SMTP ? ownerOf(url.host()) : selected, selected);
    }

    static ProviderMatch ofScheme(String scheme) {
        Provider named = Provider.withId(scheme).orElseThrow(() -> new IllegalArgumentException(ProviderUrl.SCHEMES));
        if (!named.hasApi() && named != Provider.CAPTURE) {
            throw new IllegalArgumentException(ProviderUrl.SCHEMES + " " + named.title()
                    + " is reached over SMTP: smtp://USER:PASSWORD@HOST?webhookSecret=SECRET.");
        }
        return new ProviderMatch(named, named);
    }

    private static Provider ownerOf(String host) {
        return Stream.of(Provider.values())
                .filter(provider -> provider.runsHost(host))
                .findFirst()
                .orElse(Provider.SMTP);
    }

    private static Provider named(String name) {
        return Provider.withId(name)
                .filter(provider -> provider != Provider.CAPTURE)
                .orElseThrow(() -> new IllegalArgumentException("The provider URL's provider parameter must be "
                        + Stream.of(Provider.values())
                                .filter(Provider::hasWebhook)
                                .map(Provider::id)
                                .collect(Collectors.joining(", "))
                        + " or smtp."));
    }

    /** An unknown host may be a proxy, so there the parameters decide, and then the secret's form. */
    private static Provider impliedBy(UrlParts url) {
        ProviderMatch server = ofServer(url.host(), url.user());
        if (server.selected() != Provider.SMTP) {
            return server.selected();
        }
        Map<String, String> parameters = url.parameters();
        if (parameters.containsKey(ProviderUrl.TOPIC_ARN) || parameters.containsKey(ProviderUrl.CONFIGURATION_SET)) {
            return Provider.SES;
        }
        if (parameters.containsKey(ProviderUrl.STREAM)) {
            return Provider.POSTMARK;
        }
        String secret = parameters.get(ProviderUrl.WEBHOOK_SECRET);
        if (secret == null) {
            return Provider.SMTP;
        }
        if (server.owner() != Provider.SMTP) {
            return server.owner();
        }
        return secret.startsWith(WebhookSecret.STANDARD_PREFIX) ? Provider.RESEND : Provider.POSTMARK;
    }
}
