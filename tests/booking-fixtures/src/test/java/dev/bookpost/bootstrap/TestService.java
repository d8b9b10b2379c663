package dev.bookpost.bootstrap;

import dev.bookpost.http.studio.pages.demo.InboxPages.Inbox;
import java.net.URI;
import java.time.Clock;

/** Starts the service with cheap password hashes. {@code Argon2PasswordsTest} and the child processes use real ones. */
public final class TestService {

    private TestService() {}

    public static Bookpost start(Settings settings, Inbox inbox, Clock clock) {
        return new Bookpost(settings, inbox, null, clock, new CheapPasswords());
    }

    public static void setEventWebhook(Settings settings, URI url, String secret) {
        settings.eventWebhook.url = url.toString();
        settings.eventWebhook.secret = secret;
    }
}
