package dev.bookpost.application.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first operator of an empty installation through a one-time link. The link's token exists only in this
 * process's memory, so a restart replaces it.
 */
@NullMarked
public final class FirstRun {
    private final Transactions transactions;
    private final Passwords passwords;
    private final Clock clock;
    private volatile @Nullable Token token;

    public FirstRun(Transactions transactions, Passwords passwords, Clock clock) {
        this.transactions = transactions;
        this.passwords = passwords;
        this.clock = clock;
    }

    /** Whether the installation has no operator. */
    public boolean isNeeded() {
        return transactions.call(tx -> tx.members().operators().isEmpty());
    }

    /** Returns the token for a setup link that is valid for seven days, or nothing if there is an operator. */
    public Optional<String> issueToken() {
        token = isNeeded() ? Token.of(Token.Purpose.CONFIRM, clock.instant()) : null;
        return Optional.ofNullable(token).map(Token::text);
    }

    /** Throws a {@link Refusal} unless the token can still create the first operator. */
    public void check(String given) {
        transactions.run(tx -> check(tx, given));
    }

    private void check(Transaction tx, String given) {
        if (!tx.members().operators().isEmpty()) {
            throw new Refusal(Refusal.Code.FORBIDDEN, Map.of("token", "setup.used"), List.of());
        }
        Token issued = token;
        boolean valid = issued != null
                && issued.expiresAt().isAfter(clock.instant())
                && MessageDigest.isEqual(Token.digest(given), Token.digest(issued.text()));
        if (!valid) {
            throw Refusal.because(Refusal.Code.FORBIDDEN, "setup.link");
        }
    }

    /** Creates the operator. An existing account with this address is promoted, and its sessions and links end. */
    public void createOperator(String given, String email, String password, Profile profile) {
        check(given);
        Optional<EmailAddress> address = Member.parseAddress(email);
        profile.check()
                .unless(address.isPresent(), "email", "fault.email")
                .unless(Passwords.isAcceptable(password), "password", "fault.password")
                .refuse();
        String hash = passwords.hash(password);
        transactions.run(tx -> {
            tx.resources().lockStudio(); // only one of several simultaneous requests may pass the check
            check(tx, given);
            Member operator = profile.applyTo(Staff.grant(tx, address.orElseThrow(), Role.OPERATOR, hash));
            tx.members().save(operator);
            tx.members().setLanguageChosen(operator, profile.locale() != null);
        });
        token = null;
    }
}
