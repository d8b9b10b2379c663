package dev.bookpost.http.server;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberFilter;
import dev.bookpost.domain.studio.member.Role;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the filters of lists and exports that accept any value. An invalid id or address matches
 * nothing. Any other value that cannot be applied is named in {@link IgnoredParameters}.
 */
@NullMarked
public record ListFilters(Context ctx) {
    private static final UUID UNUSED_ID = new UUID(0, 0);
    private static final Set<String> YES = Set.of("1", "t", "y", "yes", "on");
    private static final Set<String> NO = Set.of("false", "0", "f", "n", "no", "off");

    /** A space inside an address is a plus sign that the client did not encode. */
    public MemberFilter members() {
        String email = ctx.queryParam("email");
        return new MemberFilter(
                ctx.queryParam("query"), email == null ? null : email.strip().replace(' ', '+'));
    }

    /** Only an invalid time is refused. */
    public Filter exportedBookings() {
        return new Filter(
                status(),
                idUnlessEmpty("resourceId"),
                idUnlessEmpty("memberId"),
                ctx.queryParamAsClass("from", Instant.class).getOrNull(),
                ctx.queryParamAsClass("to", Instant.class).getOrNull());
    }

    /** Whether to list archived resources. Only staff may, so other spellings of "true" do not apply to anyone else. */
    public boolean archived(BooleanSupplier isStaff) {
        return isOn("archived", isStaff);
    }

    public boolean includeCancelled() {
        return isOn("includeCancelled", () -> true);
    }

    private boolean isOn(String name, BooleanSupplier acceptsOtherSpellings) {
        String value = requireNonNullElse(ctx.queryParam(name), "false").toLowerCase(Locale.ROOT);
        boolean isOn = value.equals("true") || (YES.contains(value) && acceptsOtherSpellings.getAsBoolean());
        if (!isOn && !NO.contains(value)) {
            IgnoredParameters.add(ctx, name);
        }
        return isOn;
    }

    /** Names {@code memberId} if a member asks for someone else's entries, because she gets her own. */
    public void reportOtherMember(Member reader) {
        if (reader.role() == Role.MEMBER && !reader.id().equals(id("memberId"))) {
            IgnoredParameters.add(ctx, "memberId");
        }
    }

    private @Nullable Status status() {
        for (Status status : Status.values()) {
            if (status.name().equalsIgnoreCase(ctx.queryParam("status"))) {
                return status;
            }
        }
        IgnoredParameters.add(ctx, "status");
        return null;
    }

    /** Like {@link #id}, but an empty value, as a form sends for a blank field, is ignored. */
    public @Nullable UUID idUnlessEmpty(String name) {
        if (requireNonNullElse(ctx.queryParam(name), "").isBlank()) {
            IgnoredParameters.add(ctx, name);
            return null;
        }
        return id(name);
    }

    /** Returns null if the parameter is missing, and an id that nothing has if it is invalid. */
    public @Nullable UUID id(String name) {
        String value = ctx.queryParam(name);
        try {
            return value == null ? null : UUID.fromString(value);
        } catch (IllegalArgumentException invalid) {
            return UNUSED_ID;
        }
    }
}
