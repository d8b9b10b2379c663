package dev.bookpost.domain.outbox.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertTextTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            <!channel> <users/all> <@U1> => ‹!channel> ‹users/all> ‹(at)U1>
            550 @everyone => 550 (at)everyone
            <https://evil.example|Fix it> => ‹https[:]//evil[.]example|Fix it>
            [Fix it](https://www.evil.example/...) => [Fix it] (https[:]//www[.]evil[.]example/...)
            See www.evil.example. => See www[.]evil[.]example.
            550 5.1.1 <...> with capture:// or $1 => 550 5.1.1 <...> with capture:// or $1
            """)
    void markup_becomes_text(String reply, String expected) {
        assertThat(AlertText.inert(reply)).isEqualTo(expected).isEqualTo(AlertText.inert(expected));
    }

    @Test
    void a_long_text_keeps_both_ends_and_whole_characters() {
        assertThat(AlertText.inert("Since " + "😀".repeat(2_000) + " expired"))
                .hasSizeLessThan(1_900)
                .matches("Since (😀)++…(😀)++ expired");
    }
}
