package dev.bookpost.domain.studio.text;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TextsTest {

    private static final Pattern ARGUMENT = Pattern.compile("\\{\\d}");

    @Test
    void both_languages_say_the_same_things_about_the_same_values() throws IOException {
        for (String file : Catalogue.FILES) {
            assertThat(argumentsByKey(file + "_ko.properties")).isEqualTo(argumentsByKey(file + ".properties"));
        }
    }

    @Test
    void no_key_is_in_two_files() throws IOException {
        List<String> keys = new ArrayList<>();
        for (String file : Catalogue.FILES) {
            keys.addAll(argumentsByKey(file + ".properties").keySet());
        }
        assertThat(keys).doesNotHaveDuplicates();
    }

    @Test
    void every_refusal_has_its_words() throws IOException {
        List<String> codes = Arrays.stream(Code.values()).map(code -> "refusal." + code.text()).toList();
        assertThat(argumentsByKey("studio/text/texts.properties")).containsKeys(codes.toArray(String[]::new));
    }

    private static Map<String, Set<String>> argumentsByKey(String file) throws IOException {
        Properties texts = new Properties();
        try (Reader reader = new InputStreamReader(Texts.class.getResourceAsStream("/dev/bookpost/domain/" + file), StandardCharsets.UTF_8)) {
            texts.load(reader);
        }
        return texts.stringPropertyNames().stream()
                .filter(key -> !key.startsWith("city.")) // Java knows them in English
                .collect(toMap(key -> key, key -> ARGUMENT.matcher(texts.getProperty(key)).results()
                        .map(MatchResult::group)
                        .collect(Collectors.toSet())));
    }
}
