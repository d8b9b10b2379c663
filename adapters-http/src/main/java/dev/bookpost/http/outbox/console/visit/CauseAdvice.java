package dev.bookpost.http.outbox.console.visit;

import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.health.LossCause;

/** Chooses the advice for the cause of a loss. An email's page and the confirmation of Resend all give the same. */
public final class CauseAdvice {

    private CauseAdvice() {}

    public static String keyFor(LossCause cause) {
        if (!cause.isStatus()) {
            return "advice." + cause.key();
        }
        return "advice."
                + BounceCause.of(cause.key())
                        .map(meaning -> switch (meaning) {
                            case NO_SUCH_ADDRESS, NO_SUCH_DOMAIN -> "HARD";
                            case FULL_MAILBOX -> "full";
                            case UNAVAILABLE_MAILBOX, UNREACHABLE -> "unavailable";
                            case AUTHENTICATION -> "sender";
                            case SENDER -> "senderAddress";
                            case NO_TLS -> "noTls";
                            case OWN_TENANT -> "ownTenant";
                            case REVERSE_DNS -> "reverseDns";
                            case SENDING_LIMIT -> "limit";
                            case POLICY, CONTENT -> "blocked";
                            case TOO_LARGE -> "large";
                            case ADDRESS, MAILBOX, MAIL_SYSTEM, ROUTING, PROTOCOL -> "SOFT";
                        })
                        .orElse("SOFT");
    }
}
