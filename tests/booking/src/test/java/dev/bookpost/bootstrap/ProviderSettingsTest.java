package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.settings.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderSettingsTest {
    private final Settings settings = new Settings();

    private List<String> errors(String primary, String fallback) {
        settings.providers.mailUrl = primary;
        settings.providers.mailFallbackUrl = fallback;
        return settings.providers.errors(settings);
    }

    @Test
    void the_smtp_settings_go_with_a_fallback_but_not_with_a_url() {
        settings.smtpHost = "mail.example";
        assertThat(errors(null, "ses://us-east-1")).isEmpty();
        assertThat(errors("ses://us-east-1", null)).singleElement().asString().contains("not both");
    }

    @Test
    void both_invalid_urls_are_named_and_neither_is_quoted() {
        assertThat(errors("resend://s3cret@elsewhere", "smtp://ann:s3cret@mail.example?security=none"))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("BOOKPOST_MAIL_URL: "),
                        second -> assertThat(second).startsWith("BOOKPOST_MAIL_FALLBACK_URL: security=none"))
                .noneMatch(error -> error.contains("s3cret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BOOKPOST_MAIL_URL", "BOOKPOST_MAIL_FALLBACK_URL"})
    void the_urls_are_secrets(String name) {
        assertThat(Secrets.mask(name, "postmark://token@default?webhookSecret=s3cret"))
                .isEqualTo("postmark://default (credentials and parameters hidden)");
        assertThat(Secrets.mask(name, "s3cret")).isEqualTo("***");
    }

    @Test
    void capture_is_refused_as_a_fallback_and_with_one() {
        assertThat(errors("capture://default", null)).isEmpty();
        assertThat(errors(null, "capture://default")).singleElement().asString().contains("cannot be the fallback");
        assertThat(errors("capture://default", "ses://us-east-1"))
                .singleElement()
                .asString()
                .contains("cannot have");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "capture://other",
                "capture://key@default",
                "capture://default?a=b",
                "smtp://host?provider=capture"
            })
    void capture_has_only_one_url(String url) {
        assertThat(errors(url, null)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ","})
    void an_allow_list_that_is_set_but_empty_is_an_error(String value) throws IOException {
        Settings read = Cli.settings(Map.of("BOOKPOST_MAIL_ALLOWED_RECIPIENTS", value));

        assertThat(read.providers.errors(read))
                .anyMatch(fault -> fault.matches("BOOKPOST_MAIL_ALLOWED_RECIPIENTS: .* is empty.*"));
    }

    /** Such as a URL that was given to a misspelled option. */
    @Test
    void a_webhook_secret_is_masked_in_any_text() {
        assertThat(Secrets.maskUrls("resend://key@default?webhookSecret=s3cret"))
                .doesNotContain("key", "s3cret");
    }
}
