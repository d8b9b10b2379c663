package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.settings.Secrets;
import java.util.List;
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

    /** Such as a URL that was given to a misspelled option. */
    @Test
    void a_webhook_secret_is_masked_in_any_text() {
        assertThat(Secrets.maskUrls("resend://key@default?webhookSecret=s3cret"))
                .doesNotContain("key", "s3cret");
    }
}
