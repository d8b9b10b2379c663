package dev.bookpost.domain.studio.refusal;

import dev.bookpost.domain.studio.time.Slot;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What cannot be done for a caller, with its reason. It rolls back the transaction and reaches the person. */
public final class Refusal extends RuntimeException {

    /** Clients rely on these names, see {@link #text}. */
    public enum Code {
        INVALID_REQUEST, PAYLOAD_TOO_LARGE, UNSUPPORTED_MEDIA_TYPE, METHOD_NOT_ALLOWED, TOO_MANY_REQUESTS,
        UNAUTHENTICATED, FORBIDDEN, EMAIL_UNCONFIRMED, NOT_FOUND, WRONG_STATE, IDEMPOTENCY_CONFLICT, EMAIL_TAKEN,
        SLOT_TAKEN, OUTSIDE_HOURS, OFF_GRID, TOO_SOON, TOO_FAR_AHEAD, TOO_MANY_BOOKINGS,
        SUPPRESSED, UNAVAILABLE, INTERNAL_ERROR, PRECONDITION_FAILED,
        PASS_REQUIRED, ALREADY_BOOKED;

        /** As the API and the catalogue spell it, such as {@code slot-taken}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Code code;
    private final Map<String, String> faults;
    private final List<Slot> alternatives;
    private final String detail;

    public Refusal(Code code, Map<String, String> faults, List<Slot> alternatives) {
        this(code, faults, alternatives, defaultDetail(code));
    }

    private Refusal(Code code, Map<String, String> faults, List<Slot> alternatives, String detail) {
        super(code.text(), null, false, false); // no stack trace: this is an answer
        this.code = code;
        this.faults = faults;
        this.alternatives = alternatives;
        this.detail = detail;
    }

    public Refusal(Code code) {
        this(code, Map.of(), List.of());
    }

    /** A refusal with a more specific explanation than its code has. The detail is written like a field's fault. */
    public static Refusal because(Code code, String detail) {
        return new Refusal(code, Map.of(), List.of(), detail);
    }

    public static Refusal notFound() {
        return new Refusal(Code.NOT_FOUND);
    }

    /** @param alternatives free times, nearest first */
    public Refusal(Code code, List<Slot> alternatives) {
        this(code, Map.of(), alternatives);
    }

    /** @param faults by field, the catalogue's key of what is wrong with it */
    public Refusal(Map<String, String> faults) {
        this(Code.INVALID_REQUEST, faults, List.of());
    }

    public Code code() {
        return code;
    }

    public Map<String, String> faults() {
        return faults;
    }

    public List<Slot> alternatives() {
        return alternatives;
    }

    /** The catalogue key, with any arguments, that explains the refusal as a whole. */
    public String detail() {
        return detail;
    }

    /** Whether the slot is fully booked. A seat that is reserved for the waitlist has its own explanation. */
    public boolean isSlotFull() {
        return code == Code.SLOT_TAKEN && detail.equals(defaultDetail(code));
    }

    private static String defaultDetail(Code code) {
        return "refusal." + code.text();
    }
}
