package dev.bookpost.application.studio.apitoken;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.apitoken.ApiTokenNotice;
import dev.bookpost.domain.studio.apitoken.ApiTokenRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The API tokens of the studio. Every operator can list and revoke all of them. */
@NullMarked
public record ApiTokens(Transactions transactions, Passwords passwords, Clock clock) {
    private static final int MAX_TOKENS = 100;
    private static final int MAX_NAME = 100;

    /** The last use is this exact, so that a busy token does not write on every request. */
    private static final Duration USE_PRECISION = Duration.ofMinutes(1);

    /** Stores a {@link #draft}, emails its owner and returns its secret. It needs her password, because it outlives her session. */
    public String issue(ApiToken token, String password) {
        Member operator = token.owner();
        MemberRepository.Account proven = transactions
                .call(tx -> tx.members().find(operator.email()))
                .filter(account -> account.hasUsablePassword() && passwords.match(password, account.passwordHash()))
                .orElseThrow(ApiTokens::wrongPassword);
        String secret = ApiToken.newSecret();
        transactions.run(tx -> {
            Studio studio = tx.resources().lockStudio(); // Guards the number of tokens.
            // A demotion or reset since the password was checked must not leave a token behind.
            Access.toChange(tx.members().lockExisting(operator.id()));
            if (tx.members()
                    .find(operator.email())
                    .filter(account -> proven.passwordHash().equals(account.passwordHash()))
                    .isEmpty()) {
                throw wrongPassword();
            }
            ApiTokenRepository tokens = tx.apiTokens();
            tokens.all().stream()
                    .filter(old -> !old.isValid(token.createdAt()))
                    .forEach(old -> tokens.remove(old.id()));
            refuseIfRepeatedOrTooMany(token.id(), tokens.all());
            tokens.add(token, Token.digest(secret));
            tx.outbox().add(ApiTokenNotice.about(token, studio));
        });
        return secret;
    }

    /** Validates a new token without storing it. A form brings its own id, so that sending it twice creates one token. */
    public ApiToken draft(Member operator, UUID id, String typedName, String roleName, @Nullable Instant expiresAt) {
        Access.toChange(operator);
        Instant now = clock.instant();
        String name = Typed.line(typedName, MAX_NAME).orElse("");
        Optional<Role> role = ApiToken.ROLES.stream()
                .filter(known -> known.name().equalsIgnoreCase(roleName))
                .findFirst();
        new Faults()
                .unless(!name.isEmpty(), "name", "fault.name")
                .unless(role.isPresent(), "role", "fault.tokens.role")
                .unless(expiresAt == null || expiresAt.isAfter(now), "expiresAt", "fault.tokens.expiry")
                .refuse();
        refuseIfRepeatedOrTooMany(id, list(operator));
        return new ApiToken(id, operator, name, role.orElseThrow(), now, expiresAt, null);
    }

    private static void refuseIfRepeatedOrTooMany(UUID id, List<ApiToken> existing) {
        if (existing.stream().map(ApiToken::id).anyMatch(id::equals)) {
            throw Refusal.because(Refusal.Code.WRONG_STATE, "fault.tokens.repeated");
        }
        if (existing.size() >= MAX_TOKENS) {
            throw Refusal.because(Refusal.Code.WRONG_STATE, "fault.tokens.many|" + MAX_TOKENS);
        }
    }

    private static Refusal wrongPassword() {
        return new Refusal(Map.of("password", "fault.password.wrong"));
    }

    /** Returns the token's owner with the token's role, or nothing if the token is unknown or has ended. */
    public Optional<Member> authenticate(String secret) {
        Instant now = clock.instant();
        return transactions.call(tx -> {
            ApiTokenRepository tokens = tx.apiTokens();
            Optional<ApiToken> found = tokens.find(Token.digest(secret)).filter(token -> token.isValid(now));
            found.filter(token -> token.lastUsedAt() == null
                            || !token.lastUsedAt().plus(USE_PRECISION).isAfter(now))
                    .ifPresent(token -> tokens.recordUse(token.id(), now));
            return found.map(token -> token.owner().withRole(token.role()));
        });
    }

    /** Returns the tokens that still work, oldest first. */
    public List<ApiToken> list(Member operator) {
        Access.toChange(operator);
        return transactions.call(tx -> tx.apiTokens().all()).stream()
                .filter(token -> token.isValid(clock.instant()))
                .toList();
    }

    public List<ApiToken> ownedBy(Member member) {
        return member.role() == Role.OPERATOR
                ? list(member).stream()
                        .filter(token -> token.owner().id().equals(member.id()))
                        .toList()
                : List.of();
    }

    public void revoke(Member operator, UUID id) {
        Access.toChange(operator);
        if (!transactions.call(tx -> tx.apiTokens().remove(id))) {
            throw Refusal.notFound();
        }
    }

    /** Refuses a token's change to this account if it belongs to staff. */
    public void refuseIfStaff(UUID memberId) {
        if (transactions
                .call(tx -> tx.members().findUnlessErased(memberId))
                .filter(member -> member.role() != Role.MEMBER)
                .isPresent()) {
            throw sessionRequired();
        }
    }

    /** Returns the refusal for something that no token may do. */
    public static Refusal sessionRequired() {
        return Refusal.because(Refusal.Code.FORBIDDEN, "fault.tokens.session");
    }
}
