package dev.bookpost.application.studio.console;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads what is known about the email providers, and about emails at their provider. */
@NullMarked
public record Deliveries(Transactions transactions) {
    /**
     * An email and its record.
     *
     * @param delivery null if nothing is known, which is usual for an email that was sent over SMTP
     */
    public record Entry(TrackedMail mail, @Nullable Delivery delivery) {
        /** Returns when the email arrived, unless it also bounced. */
        public @Nullable Instant deliveredAt() {
            return new EmailStatus(mail, delivery).deliveredAt();
        }

        /** Returns why the provider did not send the email, if it reported that. */
        public @Nullable String failure() {
            return new EmailStatus(mail, delivery).failure();
        }
    }

    /** Adds the records to emails that the caller has already been allowed to read. */
    public List<Entry> of(List<TrackedMail> mails) {
        return staff().readOnly().details().withStatus(mails).stream()
                .map(email -> new Entry(email.mail(), email.delivery()))
                .toList();
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while no dispatcher runs. */
    public List<ProviderStatus> providers(Member reader) {
        return staff().as(reader, operations -> operations.status().providers());
    }

    private StaffOperations staff() {
        return new StaffOperations(transactions);
    }
}
