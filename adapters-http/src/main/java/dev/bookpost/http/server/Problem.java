package dev.bookpost.http.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.util.List;

/** A refusal as the API tells it (RFC 9457). */
@JsonInclude(Include.NON_EMPTY)
public record Problem(
        String type, String title, int status, String detail, List<Fault> errors, List<Slot> alternatives) {

    record Fault(String field, String message) {}

    static Problem of(Refusal refusal, Texts texts) {
        String code = refusal.code().text();
        List<Fault> errors = refusal.faults().entrySet().stream()
                .map(fault -> new Fault(fault.getKey(), texts.fault(fault.getValue())))
                .toList();
        return new Problem(
                "urn:bookpost:problem:" + code, code.replace('-', ' '), status(refusal.code()),
                texts.fault(refusal.detail()), errors, refusal.alternatives());
    }

    public static int status(Code code) {
        return switch (code) {
            case INVALID_REQUEST -> 400;
            case UNAUTHENTICATED -> 401;
            case FORBIDDEN, EMAIL_UNCONFIRMED -> 403;
            case NOT_FOUND -> 404;
            case METHOD_NOT_ALLOWED -> 405;
            case EMAIL_TAKEN, WRONG_STATE, IDEMPOTENCY_CONFLICT, SLOT_TAKEN, OUTSIDE_HOURS, OFF_GRID, TOO_SOON,
                    TOO_FAR_AHEAD, TOO_MANY_BOOKINGS, SUPPRESSED, PASS_REQUIRED, ALREADY_BOOKED -> 409;
            case PRECONDITION_FAILED -> 412;
            case PAYLOAD_TOO_LARGE -> 413;
            case UNSUPPORTED_MEDIA_TYPE -> 415;
            case TOO_MANY_REQUESTS -> 429;
            case INTERNAL_ERROR -> 500;
            case UNAVAILABLE -> 503;
        };
    }
}
