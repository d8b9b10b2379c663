package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a test email through one provider.
 *
 * @param provider its name or address; null if it needs no name
 * @param urlSetting the setting that holds its URL; null if the separate SMTP settings configure it
 */
@NullMarked
public record ProviderCheck(
        RelayCheck.Result result,
        @Nullable String provider,
        @Nullable String urlSetting) {
    /** The usual advice for these names one of the separate SMTP settings. */
    private static final Set<Finding> WITH_URL_ADVICE = EnumSet.of(
            Finding.NAME_UNKNOWN,
            Finding.PORT_CLOSED,
            Finding.PORT_WANTS_TLS,
            Finding.PORT_WANTS_STARTTLS,
            Finding.NOT_ENCRYPTED,
            Finding.PASSWORD_REFUSED,
            Finding.RELAY_DENIED,
            Finding.OAUTH_REQUIRED);

    public boolean works() {
        return result.finding() == Finding.WORKS;
    }

    /** Returns the key of the text that says what to change. That text takes the provider's name and the setting. */
    public String adviceKey() {
        Optional<AccountProblem> problem = Optional.ofNullable(result.reply())
                .flatMap(reply -> AccountProblem.in(reply.text()))
                .filter(any ->
                        !works() && result.finding() != Finding.OAUTH_REQUIRED); // whose advice names the settings
        if (problem.isPresent()) {
            return problem.get().textKey();
        }
        if (result.finding() == Finding.OTHER && result.reply().code() == 0) {
            return "relay.noReply";
        }
        return (urlSetting != null && WITH_URL_ADVICE.contains(result.finding()) ? "relay.url." : "relay.")
                + result.finding();
    }
}
