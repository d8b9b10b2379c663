package dev.bookpost.http.outbox.console.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandaloneTextsTest {
    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void with_a_server_source_no_advice_names_the_properties_that_it_replaces(String language) {
        assertThat(new StandaloneTexts(StandaloneTexts.Settings.SPRING, true)
                        .patterns(Locale.of(language))
                        .values())
                .isNotEmpty()
                .noneMatch(text -> text.contains("spring.mail.") || text.contains("outbox.oauth"));
    }

    @ParameterizedTest
    @EnumSource(names = {"BUILDER", "SPRING"})
    void no_text_names_a_variable_of_the_service(StandaloneTexts.Settings settings) {
        StandaloneTexts texts = new StandaloneTexts(settings);

        assertThat(List.of(Locale.ENGLISH, Locale.KOREAN))
                .flatMap(language -> texts.patterns(language).values())
                .noneMatch(text -> text.contains("BOOKPOST"));
    }

    @Test
    void advice_names_springs_properties() {
        assertThat(new StandaloneTexts(StandaloneTexts.Settings.SPRING)
                        .patterns(Locale.ENGLISH)
                        .get("relay.PASSWORD_REFUSED"))
                .endsWith("Check spring.mail.username and spring.mail.password.");
    }

    @Test
    void every_text_is_translated() {
        StandaloneTexts texts = new StandaloneTexts(StandaloneTexts.Settings.SERVICE);

        assertThat(texts.patterns(Locale.KOREAN).entrySet())
                .filteredOn(text -> !text.getKey().matches("clock.*|number.*"))
                .doesNotContainAnyElementsOf(texts.patterns(Locale.ENGLISH).entrySet());
    }
}
