package dev.bookpost.providers.outbox.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.providers.outbox.api.HttpReply;
import dev.bookpost.providers.outbox.api.HttpTransport;
import dev.bookpost.providers.outbox.api.JsonBody;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the messages of one SNS topic, and confirms its subscription. SNS signs for anybody's topic, and a message
 * names its own certificate, so the topic and all URLs are checked before anything is fetched.
 */
@NullMarked
public final class SnsMessages {

    static final String RAW_DELIVERY =
            "The event has no SNS envelope, and so no signature. Turn off raw message delivery for the subscription.";

    private static final Logger log = LoggerFactory.getLogger(SnsMessages.class);
    private static final String CONFIRMATION = "SubscriptionConfirmation";
    private static final List<String> NOTIFICATION_FIELDS =
            List.of("Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type");
    private static final List<String> CONFIRMATION_FIELDS =
            List.of("Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type");
    private static final Map<String, String> ALGORITHMS = Map.of("1", "SHA1withRSA", "2", "SHA256withRSA");
    private static final String CERTIFICATE_PATH = "/[\\w-]{1,100}\\.pem";
    private static final String SUBSCRIBE_PATH = "/[\\w-]{0,100}(\\?(?:[\\w.:=&*+/~-]|%\\p{XDigit}{2}){0,4000}+)?";
    private static final int MAX_CERTIFICATES = 16;

    /** SNS waits 15 seconds for our reply. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** SNS retries for an hour at most. */
    private static final Duration MAX_AGE = Duration.ofHours(2);

    private final String topic;
    private final String origin;
    private final Proxies proxies;
    private final Clock clock;
    private final Map<URI, PublicKey> keys = new ConcurrentHashMap<>();

    /** Forged messages can name any number of certificates, so only one is fetched at a time. */
    private final ReentrantLock fetching = new ReentrantLock();

    /** An endpoint on loopback stands in for SNS. */
    public SnsMessages(String topic, Optional<URI> endpoint, Proxies proxies, Clock clock) {
        this.topic = topic;
        this.proxies = proxies;
        this.clock = clock;
        origin = endpoint.filter(uri -> Loopback.matches(uri.getHost()))
                .map(uri -> uri.getScheme() + "://" + uri.getAuthority())
                .orElse("https://sns." + topic.split(":")[3] + ".amazonaws.com"
                        + (topic.startsWith("arn:aws-cn:") ? ".cn" : ""));
    }

    /** Returns the text of an authentic notification, and nothing for any other type of message. */
    Optional<String> open(byte[] body) throws NotAuthenticException, IOException {
        JsonNode message = JsonBody.readUntrusted(body);
        require(!message.has("mail"), RAW_DELIVERY);
        require(topic.equals(message.path("TopicArn").asText("")), "The message is not from the topic in topicArn.");
        String type = message.path("Type").asText("");
        URI certificate = atSns(message, "SigningCertURL", CERTIFICATE_PATH);
        URI subscribe = type.equals(CONFIRMATION) ? atSns(message, "SubscribeURL", SUBSCRIBE_PATH) : null;
        require(
                ReportedEmail.instantOf(message.path("Timestamp"))
                        .filter(sent ->
                                Duration.between(sent, clock.instant()).abs().compareTo(MAX_AGE) <= 0)
                        .isPresent(),
                "The timestamp is more than two hours from this machine's clock.");
        boolean isNotification = type.equals("Notification");
        verify(message, isNotification ? NOTIFICATION_FIELDS : CONFIRMATION_FIELDS, certificate);
        if (subscribe != null) {
            requireSuccess(fetch(subscribe), "confirm the subscription");
            log.info("Confirmed the subscription to {}", topic);
        } else if (!isNotification) {
            log.warn("The subscription to {} has ended, so no more delivery events will arrive", topic);
        }
        return isNotification ? Optional.of(message.path("Message").asText("")) : Optional.empty();
    }

    private URI atSns(JsonNode message, String field, String path) throws NotAuthenticException {
        String url = message.path(field).asText("");
        require(
                url.startsWith(origin) && url.substring(origin.length()).matches(path),
                field + " is not an address of " + origin + ".");
        return URI.create(url);
    }

    private void verify(JsonNode message, List<String> fields, URI certificate)
            throws NotAuthenticException, IOException {
        String algorithm =
                ALGORITHMS.getOrDefault(message.path("SignatureVersion").asText(""), "");
        require(!algorithm.isEmpty(), "SignatureVersion is neither 1 nor 2.");
        String signed = fields.stream()
                .filter(message::hasNonNull)
                .map(field -> field + "\n" + message.path(field).asText() + "\n")
                .collect(Collectors.joining());
        try {
            byte[] claimed =
                    Base64.getDecoder().decode(message.path("Signature").asText(""));
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify(keyOf(certificate));
            signature.update(signed.getBytes(UTF_8));
            require(signature.verify(claimed), "The signature does not match the message.");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new NotAuthenticException("The signature is malformed.");
        }
    }

    private PublicKey keyOf(URI certificate) throws NotAuthenticException, IOException {
        PublicKey known = keys.get(certificate);
        if (known != null) {
            return known;
        }
        lock();
        try {
            PublicKey key = keys.get(certificate);
            if (key == null) {
                key = fetchKey(certificate);
                if (keys.size() == MAX_CERTIFICATES) {
                    keys.clear();
                }
                keys.put(certificate, key);
            }
            return key;
        } finally {
            fetching.unlock();
        }
    }

    private void lock() throws IOException {
        try {
            if (!fetching.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("Timed out waiting to fetch the SNS certificate");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting to fetch the SNS certificate", e);
        }
    }

    private PublicKey fetchKey(URI certificate) throws NotAuthenticException, IOException {
        HttpReply reply = fetch(certificate);
        require(reply.status() != 404, "SNS has no such certificate.");
        requireSuccess(reply, "fetch the certificate");
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(reply.body()))
                    .getPublicKey();
        } catch (CertificateException e) {
            throw new IOException("SNS returned an unreadable certificate", e);
        }
    }

    /** This is rare, so no client is kept. */
    private HttpReply fetch(URI uri) throws IOException {
        try (HttpTransport transport = new HttpTransport(proxies, null, TIMEOUT, Duration.ZERO)) {
            return transport.begin(() -> false).get(uri);
        }
    }

    private static void requireSuccess(HttpReply reply, String action) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("Could not " + action + ": SNS replied " + reply.status());
        }
    }

    private static void require(boolean condition, String problem) throws NotAuthenticException {
        if (!condition) {
            throw new NotAuthenticException(problem);
        }
    }
}
