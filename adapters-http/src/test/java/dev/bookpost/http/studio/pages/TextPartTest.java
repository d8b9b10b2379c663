package dev.bookpost.http.studio.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextPartTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (see https://pay.example/a)               | https://pay.example/a
            https://pay.example/a_(b), or cash        | https://pay.example/a_(b)
            결제는 https://pay.example/a에서 해요     | https://pay.example/a
            https://pay.example/2027봄                | https://pay.example/2027봄
            https://pay.example/2027가을              | https://pay.example/2027가을
            https://pay.example/2027봄/a로 와요       | https://pay.example/2027봄/a
            (https://pay.example/a)참고               | https://pay.example/a
            https://pay.example/요가                  | https://pay.example/요가
            [Pay](https://pay.example/a)              | https://pay.example/a
            https://pay.example/"onclick=alert(1)   | https://pay.example/
            <a href=https://pay.example>free</a>      | https://pay.example
            http://pay.example www.pay.example        |
            javascript:alert(1)//pay.example          |
            https://bank.example@pay.example https:// |
            """)
    void only_an_https_address_becomes_a_link_and_no_text_is_lost(String text, String address) {
        List<TextPart> parts = TextPart.split(text);

        assertThat(parts)
                .filteredOn(TextPart::isLink)
                .map(TextPart::text)
                .isEqualTo(Stream.ofNullable(address).toList());
        assertThat(parts.stream().map(TextPart::text).collect(Collectors.joining()))
                .isEqualTo(text);
    }
}
