package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.smtp.outbox.mime.Composer;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Gives tests in other packages a gateway whose deadline passes only when they move its clock. */
public final class ClockedGateway {

    public static final Duration DEADLINE = Duration.ofSeconds(20);

    private ClockedGateway() {}

    public static SmtpMailGateway of(
            Relay relay, EmailAddress sender, Composer composer, SmtpOptions options, LongSupplier nanoTime) {
        return of(relay, sender, composer, options, SmtpProvider.of(relay), nanoTime);
    }

    public static SmtpMailGateway of(
            Relay relay,
            EmailAddress sender,
            Composer composer,
            SmtpOptions options,
            SmtpProvider provider,
            LongSupplier nanoTime) {
        return new SmtpMailGateway(relay, sender, composer, DEADLINE, options, provider, nanoTime);
    }
}
