package dev.bookpost.http.outbox.console.visit;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What differs between the programs that show the console. An instance serves one request. */
public interface ConsoleHost {

    /** Returns the whole page around the console's HTML. A live page needs the script that refreshes it. */
    String layout(String title, String content, boolean isLive);

    /** Returns a header of the request, or null. */
    @Nullable
    String header(String name);

    /** Returns this process's channel for alerts, if it has one. */
    Optional<AlertChannelCheck> alerts();

    /** Returns what only this process knows, and the limit that every query must pass. */
    OwnProcess process();

    /** Returns what composes emails for previews and reads captured ones. */
    MailPreview preview();

    /** Returns what resends emails for the operator of these operations. */
    default ResendEmailsUseCase resends(Operations operations) {
        return ResendEmailsUseCase.of(operations, preview());
    }

    /** Returns the HTML of a queued email, in a response that lets nothing in it run. */
    default ConsoleResponse previewResponse(String html) {
        return ConsoleResponse.sandboxed(html);
    }

    /** Returns the fields of the test email's form: {@code to}, {@code from}, or none if both are known. */
    List<String> testFields();

    /** Sends a test email through each provider, past the outbox. Takes the addresses by the names of those fields. */
    List<ProviderCheck> sendTest(Map<String, EmailAddress> addresses);

    /**
     * Returns the recipients that a search means, as in {@link Filter}.
     *
     * @param isExact whether near matches must be left out, as for an action on all results
     */
    default List<String> recipients(String search, boolean isExact) {
        Optional<EmailAddress> address = EmailAddress.parseAnyHost(search);
        if (address.isEmpty() && isExact) {
            throw ConsoleError.invalid("fault.search.inexact");
        }
        // An address without a dot in its host is more often unfinished than whole.
        boolean isWhole =
                address.isPresent() && (isExact || address.get().domain().contains("."));
        return List.of(isWhole ? address.orElseThrow().value() : search.toLowerCase(Locale.ROOT) + "*");
    }

    /** Whether {@link #recipients} accepts this search as an exact one. */
    default boolean isExact(String search) {
        return EmailAddress.parseAnyHost(search).isPresent();
    }

    /** Whether the emails may come from an application that keeps their subjects. */
    default boolean mayKeepSubjects() {
        return true;
    }

    /** Returns what this host calls one of the service's variables. */
    default String nameOfSetting(String variable) {
        return variable;
    }

    /** Returns the URL of the test inbox that receives this host's emails, or null if it has none. */
    default @Nullable String testInbox() {
        return null;
    }

    /** Returns the names of the recipients who have one, by address. */
    default Map<String, String> names(List<TrackedMail> emails) {
        return Map.of();
    }

    /** Returns the address that an email's recipient has now, by the email's id, if it went to another. A copy goes there. */
    default Map<UUID, String> correctedAddresses(List<TrackedMail> emails) {
        return Map.of();
    }

    /** Returns the kinds to choose from, or none if a kind has to be typed. */
    default List<String> kinds() {
        return List.of();
    }

    /** Returns the URL of the booking that the email is about, or null. */
    default @Nullable String bookingOf(TrackedMail email) {
        return null;
    }
}
