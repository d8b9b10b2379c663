package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Passwords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Argon2PasswordsTest {

    private final Passwords passwords = new Argon2Passwords();

    @Test
    void a_new_hash_names_its_algorithm_and_parameters() {
        String hash = passwords.hash("long enough");
        assertThat(hash).startsWith("$argon2id$v=19$m=19456,t=2,p=1$").doesNotEndWith("=");
        assertThat(passwords.match("long enough", hash)).isTrue();
        assertThat(passwords.match("long enough!", hash)).isFalse();
    }

    @Test
    void the_parameters_in_a_hash_are_used() {
        String referenceVector = "$argon2id$v=19$m=256,t=2,p=2$c29tZXNhbHQ$bQk8UB/VmZZF4Oo79iDXuL5/0ttZwg2f/5U52iv1cDc";
        assertThat(passwords.match("password", referenceVector)).isTrue();
    }

    @Test
    void a_hash_without_parameters_still_verifies() {
        String hash = "eICETUJxW2DEdvEX1zBTSg==$YBtJZLlyRy3wNv3N4Ud5J9DYSRGj3kYMCsR2Gfqy5Pc=";
        assertThat(passwords.match("operator-Passw0rd!", hash)).isTrue();
        assertThat(passwords.match("another password", hash)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "$", "c29tZXNhbHQ$", "$2b$10$bcrypt", "aaaaaaaaaaaaa$aaaaaaaaaaaaaaaaa"})
    void a_damaged_hash_matches_nothing(String hash) {
        assertThat(passwords.match("", hash)).isFalse();
    }
}
