package dev.bookpost.bootstrap;

import dev.bookpost.domain.studio.member.Passwords;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Argon2 with little memory. The hashes that earlier releases stored have the full cost, so each is verified only once in a JVM. */
final class CheapPasswords implements Passwords {

    private static final int KIBIBYTES = 64;
    private static final Set<List<String>> VERIFIED = ConcurrentHashMap.newKeySet();

    private final Passwords argon2 = new Argon2Passwords(KIBIBYTES);

    @Override
    public String hash(String password) {
        return argon2.hash(password);
    }

    @Override
    public boolean match(String password, String hash) {
        List<String> pair = List.of(password, hash);
        if (!VERIFIED.contains(pair) && argon2.match(password, hash)) {
            VERIFIED.add(pair);
        }
        return VERIFIED.contains(pair);
    }
}
