package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OAuthSettingsTest {

    @Test
    void the_client_secret_is_optional_only_with_a_refresh_token() {
        Settings settings = new Settings();
        settings.smtpUser = "hello@shop.example";
        DeliverySettings delivery = new DeliverySettings();
        delivery.smtpOauthTokenUrl = "http://127.0.0.1/token";
        delivery.smtpOauthClientId = "id";
        assertThat(delivery.errors(settings)).singleElement().asString().contains("CLIENT_SECRET");

        delivery.smtpOauthRefreshToken = "refresh";
        assertThat(delivery.errors(settings)).isEmpty();
        assertThat(delivery.smtpOptions(settings).oauth()).isNotNull();
    }
}
