package dev.bookpost.domain.studio.events;

import dev.bookpost.domain.studio.text.Texts;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The program that receives the events. */
@NullMarked
public interface WebhookEndpoint {
    /** The longest that one POST may take. */
    Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * An HTTP status such as "204", or why there was none. It never holds the URL or the response's body.
     *
     * @param retryAfter the pause that the receiver asked for, or zero
     */
    record Result(String code, Duration retryAfter) {
        public static final Result TIMED_OUT = new Result("timeout");
        public static final Result UNREACHABLE = new Result("unreachable");
        public static final Result TLS_FAILED = new Result("tls");

        public Result(String code) {
            this(code, Duration.ZERO);
        }

        public boolean isAccepted() {
            return code.startsWith("2");
        }

        public String describe(Texts texts) {
            return Character.isDigit(code.charAt(0)) ? "HTTP " + code : texts.get("webhook.result." + code);
        }
    }

    Result post(StudioEvent event) throws InterruptedException;
}
