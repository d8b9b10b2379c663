package dev.bookpost.domain.studio.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedTest {

    @ParameterizedTest
    @CsvSource(ignoreLeadingAndTrailingWhitespace = false, value = {
        " Lee  Min-ji ,Lee Min-ji",
        "a\u0000b,",
        "a\uD83Db,",
        "a\u202Eb,ab",
        "a\u00A0\u3000b,a b",
        "\u200B\u3164\u200D,",
        "e\u0301,é",
        "👩\u200D💻,👩\u200D💻"
    })
    void a_line_keeps_what_a_reader_sees(String typed, String kept) {
        assertThat(Typed.line(typed, 20).orElse(null)).isEqualTo(kept);
    }

    @Test
    void line_breaks_stay_in_lines_only() {
        assertThat(Typed.lines("a\r\nb\tc\n", 20)).contains("a\nb c");
        assertThat(Typed.line("a\r\nb\tc\n", 20)).contains("a b c");
    }

    @Test
    void a_text_that_is_too_long_is_refused() {
        assertThat(Typed.line("a".repeat(20), 20)).isPresent();
        assertThat(Typed.line("a".repeat(21), 20)).isEmpty();
        assertThat(Typed.lines("a\r\n".repeat(10), 20)).isPresent(); // browsers count a line break once, and send two
    }
}
