package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.studio.refusal.Refusal;

public interface Passwords {

    /** Whether somebody may choose it. */
    static boolean isAcceptable(String password) {
        return password.length() >= 10 && password.length() <= 128;
    }

    /** @throws Refusal if too many are hashed at the moment */
    String hash(String password);

    /** @throws Refusal if too many are hashed at the moment */
    boolean match(String password, String hash);
}
