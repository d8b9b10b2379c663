package dev.bookpost.domain.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EmailAddressPropertyTest {
    private final Random random = new Random(1);

    @Test
    void a_valid_address_keeps_its_mailbox_whatever_its_case_and_padding() {
        for (int i = 0; i < 2_000; i++) {
            String local = word("abcXYZ019+_'-") + "." + word("abcXYZ");
            String domain = word("abcXYZ019ü한글") + ".example";
            assertThat(EmailAddress.parse(" " + local + "@" + domain + "\n").map(EmailAddress::value))
                    .contains((local + "@" + IDN.toASCII(domain)).toLowerCase(Locale.ROOT));
        }
    }

    @Test
    void a_damaged_address_is_refused_or_is_one_stable_ascii_mailbox() {
        String noise = "aZ9.-@,;<>\" \r\n\t\0\\():ßİ。＠\u212a\u010a\u200b\ud83d";
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder typed = new StringBuilder("min.ji@mail.example");
            typed.insert(random.nextInt(typed.length() + 1), word(noise));
            Optional<EmailAddress> parsed = EmailAddress.parse(typed.toString());
            if (parsed.isPresent()) {
                assertThat(parsed.get().value()).as("%s", typed).matches("[a-z0-9.-]+@[a-z0-9.-]+");
                assertThat(EmailAddress.parse(parsed.get().value())).isEqualTo(parsed);
                accepted++;
            }
        }
        assertThat(accepted).isBetween(500, 10_000);
    }

    private String word(String alphabet) {
        return random.ints(1L + random.nextInt(4), 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
