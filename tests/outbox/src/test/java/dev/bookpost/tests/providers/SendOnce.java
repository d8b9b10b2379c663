package dev.bookpost.tests.providers;

import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.providers.outbox.api.ApiGateway;
import java.time.Clock;

/** Sends one email to the provider URL in its argument, and prints what happened. It runs in a JVM of its own. */
public final class SendOnce {

    private SendOnce() {}

    public static void main(String[] arguments) {
        ApiProviders.events(ProviderUrl.parse(arguments[0]), Clock.systemUTC());
        try (ApiGateway gateway = Emails.gateway(arguments[0])) {
            System.out.println(gateway.send(Emails.simple()));
        }
    }
}
