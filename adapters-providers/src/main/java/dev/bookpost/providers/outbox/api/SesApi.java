package dev.bookpost.providers.outbox.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sesv2.SesV2Client;
import software.amazon.awssdk.services.sesv2.SesV2ClientBuilder;
import software.amazon.awssdk.services.sesv2.model.MessageTag;
import software.amazon.awssdk.services.sesv2.model.SendEmailRequest;

/**
 * Sends MIME messages through Amazon SES. Only this class and {@link SdkTransport} use the AWS SDK, which is optional.
 *
 * <p>An SES tag is dropped if its name or value has anything but letters, digits, {@code _} and {@code -}. The names
 * {@code ses:feedback-id-a} and {@code ses:feedback-id-b} are also allowed.
 */
@NullMarked
public final class SesApi implements ProviderApi {

    private static final Logger log = LoggerFactory.getLogger(SesApi.class);
    private static final Pattern TAG =
            Pattern.compile("\\s*([\\w-]{1,256}|ses:feedback-id-[ab])\\s*=\\s*([\\w-]{1,256})\\s*");
    private static final int MAX_MEBIBYTES = 40;

    private final ProviderUrl url;
    private final ComposedEmails emails;
    private final SesReplies replies;
    private final AwsCredentialsProvider credentials;
    private final SdkTransport transport = new SdkTransport();
    private final SesV2Client client;

    public SesApi(ProviderUrl url, ComposedEmails emails) {
        this.url = url;
        this.emails = emails;
        replies = new SesReplies(url);
        credentials = url.user().isPresent()
                ? StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        url.user().get(), url.password().orElseThrow()))
                : DefaultCredentialsProvider.builder().build();
        SesV2ClientBuilder builder = SesV2Client.builder()
                .region(Region.of(url.host()))
                .credentialsProvider(credentials)
                .httpClient(transport)
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry()));
        url.endpoint().ifPresent(builder::endpointOverride);
        client = builder.build();
    }

    @Override
    public SendReceipt send(SendRequest request, HttpExchange exchange) throws UnsendableException, IOException {
        Optional<AwsCredentials> identity = credentialsWithin(exchange.nanosLeft());
        if (identity.isEmpty()) {
            Reply reply = new Reply(
                    0,
                    "No AWS credentials were found. Give this process a role, set AWS_ACCESS_KEY_ID and"
                            + " AWS_SECRET_ACCESS_KEY, or put KEY:SECRET@ before the region in the provider URL. The log has details.");
            return new SendReceipt(new SendOutcome.Unreachable(reply, RelayState.PASSWORD_REFUSED));
        }
        ComposedEmails.Mime email = emails.mime(request.mail());
        JsonBody.checkSize(email.bytes().length, Provider.SES, MAX_MEBIBYTES);
        SendEmailRequest.Builder call = SendEmailRequest.builder()
                .fromEmailAddress(email.from())
                .destination(destination -> destination.toAddresses(email.recipient()))
                .feedbackForwardingEmailAddress(email.returnPath())
                .content(content -> content.raw(raw -> raw.data(SdkBytes.fromByteArrayUnsafe(email.bytes()))))
                .configurationSetName(url.configurationSet().orElse(null))
                .overrideConfiguration(
                        settings -> settings.credentialsProvider(StaticCredentialsProvider.create(identity.get())));
        List<MessageTag> tags = tagsOf(request.mail(), email.sesTags());
        if (!tags.isEmpty()) {
            call.emailTags(tags);
        }
        HttpReply reply = transport.replyTo(() -> client.sendEmail(call.build()), exchange);
        return replies.receipt(reply, email.from(), email.recipient());
    }

    /** SES ignores the tags in an email's header once the request has any, so they are copied into it. */
    private static List<MessageTag> tagsOf(Mail mail, String header) {
        Map<String, String> tags = new LinkedHashMap<>();
        TrackingTag.valueFor(mail).ifPresent(tag -> tags.put(TrackingTag.NAME, tag));
        Stream.of(header.split(","))
                .map(TAG::matcher)
                .filter(Matcher::matches)
                .forEach(tag -> tags.putIfAbsent(tag.group(1), tag.group(2)));
        return tags.entrySet().stream()
                .map(tag -> MessageTag.builder()
                        .name(tag.getKey())
                        .value(tag.getValue())
                        .build())
                .toList();
    }

    /** A role's credentials come from a service, whose client has no overall time limit. */
    private Optional<AwsCredentials> credentialsWithin(long nanos) {
        if (credentials instanceof StaticCredentialsProvider) {
            return Optional.of(credentials.resolveCredentials());
        }
        FutureTask<AwsCredentials> lookup = new FutureTask<>(credentials::resolveCredentials);
        Thread.ofPlatform().daemon().name("aws-credentials").start(lookup);
        try {
            return Optional.of(lookup.get(nanos, TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            log.warn("Could not get AWS credentials: {}", requireNonNullElse(e.getMessage(), "timed out"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** The client also closes the credentials provider. */
    @Override
    public void close() {
        client.close();
    }
}
