package dev.bookpost.domain.outbox.replies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerBlameTest {
    @ParameterizedTest
    @CsvSource({
        "421, 421 4.7.0 Closing, true, true",
        "451, 451 Local error, true, true",
        "452, 452-4.3.1 Out of storage, true, true",
        "450, MAIL FROM a@b.example: 450 4.5.0 Oops, true, true",
        "421, 421 4.4.2 Timeout, true, false",
        "451, 451 4.2.0 Later, false, false",
        "450, 450 host said: 451 4.3.0 Oops, false, false",
        "451, Resend answered 451 security_error, false, false",
        "451, 451 4.3.0 Relaying denied, false, false",
        "554, 554 5.3.0 Oops, false, false"
    })
    void only_a_servers_own_temporary_problem_is_believed(int code, String text, boolean elsewhere, boolean atRcpt) {
        assertThat(ReplyStatus.blamesServer(new Reply(code, text), false)).isEqualTo(elsewhere);
        assertThat(ReplyStatus.blamesServer(new Reply(code, text), true)).isEqualTo(atRcpt);
    }
}
