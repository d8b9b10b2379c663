package dev.bookpost.domain.outbox.providers;

import static dev.bookpost.domain.outbox.providers.UrlParts.require;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A validated URL that selects a provider and an account. No message quotes any part of an invalid URL, because a
 * misplaced delimiter can move a secret into any of them.
 */
@NullMarked
public final class ProviderUrl {

    static final String SCHEMES =
            "The provider URL must start with ses://, resend://, postmark://, smtp:// or smtps://, or be capture://default.";

    static final String WEBHOOK_SECRET = "webhookSecret";
    static final String TOPIC_ARN = "topicArn";
    static final String CONFIGURATION_SET = "configurationSet";
    static final String STREAM = "stream";
    private static final String ENDPOINT = "endpoint";
    private static final String SECURITY = "security";
    static final String PROVIDER = "provider";
    private static final String REGION = "[a-z]{2,4}(-[a-z]+){1,2}-\\d{1,2}";
    private static final String HEADER_SAFE = "[!-~]+";

    private final UrlParts parts;
    private final ProviderMatch match;

    private ProviderUrl(UrlParts parts) {
        this.parts = parts;
        match = isSmtp() ? ProviderMatch.ofSmtpUrl(parts) : ProviderMatch.ofScheme(parts.scheme());
    }

    /** @throws IllegalArgumentException with a message that says what to change, and has no cause */
    public static ProviderUrl parse(String text) {
        ProviderUrl url = new ProviderUrl(UrlParts.of(text));
        if (url.isSmtp()) {
            url.checkSmtp();
        } else if (url.provider() == Provider.SES) {
            url.checkSes();
        } else if (url.isCapture()) {
            url.checkCapture();
        } else {
            url.checkApiKey();
        }
        url.checkParameters();
        return url;
    }

    private void checkSmtp() {
        require(
                hasBothOrNoCredentials(),
                "The provider URL must look like smtp://USER:PASSWORD@HOST:PORT, or have no login.");
        checkParameter(
                SECURITY,
                usesImplicitTls() ? "tls" : "none|starttls",
                "none or starttls with smtp://. For TLS from the start, use smtps://");
    }

    private void checkSes() {
        require(
                hasBothOrNoCredentials()
                        && parts.port() == 0
                        && parts.host().matches(REGION)
                        && (parts.user() == null || parts.user().matches(HEADER_SAFE)),
                "The provider URL must look like ses://KEY:SECRET@us-east-1, or ses://us-east-1 for the default credentials."
                        + " Check the region. "
                        + UrlParts.ESCAPES);
    }

    private void checkCapture() {
        require(
                parts.user() == null
                        && parts.host().equalsIgnoreCase("default")
                        && parts.port() == 0
                        && parts.parameters().isEmpty(),
                "The URL for capturing emails must be capture://default.");
    }

    private void checkApiKey() {
        require(
                parts.user() != null
                        && parts.user().matches(HEADER_SAFE)
                        && parts.password() == null
                        && parts.host().equalsIgnoreCase("default")
                        && parts.port() == 0,
                "The provider URL must look like " + provider().id() + "://API_KEY@default.");
    }

    private boolean hasBothOrNoCredentials() {
        return parts.user() == null
                || (!parts.user().isEmpty()
                        && parts.password() != null
                        && !parts.password().isEmpty());
    }

    private void checkParameters() {
        Set<String> allowed = allowedParameters();
        require(
                allowed.containsAll(parts.parameters().keySet()),
                "The provider URL has an unknown parameter. This one takes " + String.join(", ", allowed) + ". "
                        + UrlParts.ESCAPES);
        checkParameter(CONFIGURATION_SET, "[\\w-]{1,64}", "1 to 64 letters, digits, hyphens or underscores");
        checkParameter(STREAM, "[\\w-]{1,64}", "the ID of a message stream, such as outbound");
        checkParameter(
                TOPIC_ARN,
                "arn:aws(-cn|-us-gov)?:sns:" + REGION + ":\\d{12}:[\\w-]{1,256}",
                "the ARN of a topic, such as arn:aws:sns:us-east-1:123456789012:bookpost");
        provider().webhookSecret().ifPresent(kind -> webhookSecret().ifPresent(kind::check));
        endpoint()
                .ifPresent(endpoint -> require(
                        !isSmtp() || Loopback.matches(endpoint.getHost()),
                        "In an SMTP URL, endpoint only replaces Amazon SNS in tests, and must be a loopback address."));
    }

    private Set<String> allowedParameters() {
        Set<String> allowed = new TreeSet<>(isSmtp() ? List.of(SECURITY, PROVIDER) : List.of(ENDPOINT));
        provider().webhookSecret().ifPresent(any -> allowed.add(WEBHOOK_SECRET));
        if (provider() == Provider.SES) {
            allowed.addAll(List.of(CONFIGURATION_SET, TOPIC_ARN, ENDPOINT));
        } else if (provider() == Provider.POSTMARK) {
            allowed.add(STREAM);
        }
        return allowed;
    }

    private void checkParameter(String name, String pattern, String expected) {
        require(
                parameter(name).map(value -> value.matches(pattern)).orElse(true),
                "The provider URL's " + name + " must be " + expected + ".");
    }

    /** Returns who sends the emails. For an SMTP URL, this is the provider that the server belongs to, if any. */
    public Provider provider() {
        return match.selected();
    }

    /** Returns who runs the server, even if the URL does not select that provider. */
    public Provider owner() {
        return match.owner();
    }

    /** Returns the id of the {@link #provider}, such as {@code ses}, {@code capture} or {@code smtp}. */
    public String name() {
        return provider().id();
    }

    /** Returns whether emails go over SMTP, not through an API. */
    public boolean isSmtp() {
        return parts.scheme().equals("smtp") || usesImplicitTls();
    }

    /** Returns whether emails are stored instead of being sent. */
    public boolean isCapture() {
        return provider() == Provider.CAPTURE;
    }

    /** Returns whether the scheme is {@code smtps}. */
    public boolean usesImplicitTls() {
        return parts.scheme().equals("smtps");
    }

    /** Returns whether the URL turns STARTTLS off. */
    public boolean isUnencrypted() {
        return "none".equals(parts.parameters().get(SECURITY));
    }

    /** Returns the SMTP server's host, or the region of the SES API. */
    public String host() {
        return parts.host();
    }

    /** Returns the SMTP server's port. */
    public int port() {
        if (parts.port() != 0) {
            return parts.port();
        }
        if (usesImplicitTls()) {
            return 465;
        }
        return isUnencrypted() ? 25 : 587;
    }

    /** Returns the SMTP user, the AWS access key ID, or the API key of Resend or Postmark. */
    public Optional<String> user() {
        return Optional.ofNullable(parts.user());
    }

    /** Returns the SMTP password or the AWS secret access key. */
    public Optional<String> password() {
        return Optional.ofNullable(parts.password());
    }

    public Optional<String> webhookSecret() {
        return parameter(WEBHOOK_SECRET);
    }

    public Optional<String> topicArn() {
        return parameter(TOPIC_ARN);
    }

    public Optional<String> configurationSet() {
        return parameter(CONFIGURATION_SET);
    }

    public Optional<String> stream() {
        return parameter(STREAM);
    }

    /** Returns what replaces the API's address, without a slash at its end. */
    public Optional<URI> endpoint() {
        return parameter(ENDPOINT).map(ProviderUrl::endpointOf);
    }

    private static URI endpointOf(String text) {
        String problem = "The provider URL's endpoint must be an https:// URL without a login or a query. "
                + "http:// is allowed only for loopback addresses.";
        URI endpoint;
        try {
            endpoint = new URI(text.replaceFirst("/+$", ""));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(problem); // without the cause, which quotes the text
        }
        require(endpoint.getHost() != null && endpoint.getPort() <= 65_535 && text.matches("[^@?#]*"), problem);
        require(
                text.startsWith("https://") || (text.startsWith("http://") && Loopback.matches(endpoint.getHost())),
                problem);
        return endpoint;
    }

    private Optional<String> parameter(String name) {
        return Optional.ofNullable(parts.parameters().get(name));
    }

    /** Masks the credentials in a text, because a server can repeat what it was sent. */
    public String withoutSecrets(String text) {
        return Stream.of(password(), user(), webhookSecret())
                .flatMap(Optional::stream)
                .reduce(text, (masked, secret) -> masked.replaceAll(asWord(secret), "***"));
    }

    /** A key as short as those in tests would otherwise mask parts of ordinary words. */
    private static String asWord(String secret) {
        return secret.length() < 8 ? "(?<!\\w)" + Pattern.quote(secret) + "(?!\\w)" : Pattern.quote(secret);
    }

    /** Returns the URL without credentials or parameters. */
    @Override
    public String toString() {
        String host = host().contains(":") ? "[" + host() + "]" : host();
        return parts.scheme() + "://" + host + (isSmtp() ? ":" + port() : "");
    }
}
