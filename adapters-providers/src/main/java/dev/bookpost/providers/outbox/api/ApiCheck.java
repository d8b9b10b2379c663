package dev.bookpost.providers.outbox.api;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.domain.outbox.providers.RelayCheck.Result;
import dev.bookpost.domain.outbox.providers.TestEmail;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Sends a test email through a provider's API. The reply names the fix. */
@NullMarked
public final class ApiCheck {
    private ApiCheck() {}

    public static Result run(ApiGateway gateway, EmailAddress recipient, Locale language) {
        TestEmail text = TestEmail.in(language);
        String contents = """
                {"message":{"subject":"%s","text":"%s\\r\\n"}}""".formatted(text.subject(), text.sentence());
        Mail mail = TestEmail.unstored(UUID.randomUUID(), "relay-test", recipient.value(), language, contents);
        SendOutcome outcome = gateway.send(mail);
        return new Result(finding(outcome), outcome.reply());
    }

    private static Finding finding(SendOutcome outcome) {
        return switch (outcome) {
            case SendOutcome.Delivered delivered -> Finding.WORKS;
            case SendOutcome.Rejected rejected ->
                switch (rejected.cause()) {
                    case SENDER -> Finding.SENDER_REFUSED;
                    case RATE_LIMIT, QUOTA -> Finding.LIMIT_REACHED;
                    default -> rejected.namesRecipient() ? Finding.RECIPIENT_REFUSED : Finding.OTHER;
                };
            case SendOutcome.Unreachable failed
            when failed.why() == RelayState.PASSWORD_REFUSED -> Finding.PASSWORD_REFUSED;
            case SendOutcome.Unreachable failed when failed.reply().code() == 0 -> Finding.PORT_CLOSED;
            default -> Finding.OTHER;
        };
    }
}
