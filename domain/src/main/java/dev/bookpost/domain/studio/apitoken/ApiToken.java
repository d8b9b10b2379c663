package dev.bookpost.domain.studio.apitoken;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a program act as the operator who created it, limited to a role. Only the digest of its secret is stored.
 *
 * @param expiresAt null if it works until it is revoked
 */
@NullMarked
public record ApiToken(
        UUID id,
        Member owner,
        String name,
        Role role,
        Instant createdAt,
        @Nullable Instant expiresAt,
        @Nullable Instant lastUsedAt) {
    public static final List<Role> ROLES = List.of(Role.FRONT_DESK, Role.VIEWER, Role.OPERATOR);

    private static final String PREFIX = "bp_";
    private static final int SECRET_LENGTH = newSecret().length();

    public static String newSecret() {
        return PREFIX + Token.randomText();
    }

    /** Tells a token's secret from a session's, which is shorter but can start with the same letters by chance. */
    public static boolean isSecret(String bearer) {
        return bearer.startsWith(PREFIX) && bearer.length() == SECRET_LENGTH;
    }

    /** The role is checked too, because a process of an earlier release demotes an operator without revoking her tokens. */
    public boolean isValid(Instant now) {
        return owner.role() == Role.OPERATOR && (expiresAt == null || expiresAt.isAfter(now));
    }
}
