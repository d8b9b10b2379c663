package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.Email;

/** The service on a released database, with a webhook for its alerts. */
@NullMarked
record ServiceHost(MockEndpoint webhook, TestService service) implements ReleasedHost {

    /** Starts it with the settings that wrote the database. */
    static ServiceHost start(String url, ReleasedDatabase release, Consumer<Settings> change) throws IOException {
        JsonNode written = release.unshiftedExpectations();
        MockEndpoint webhook = new MockEndpoint(request -> "ok");
        return new ServiceHost(webhook, new TestService(url, 4, settings -> {
            settings.secretKey = written.required("secretKey").asText();
            settings.historyRetention =
                    Duration.parse(written.required("retention").asText());
            settings.delivery.keepContents =
                    Duration.parse(written.required("keepContents").asText());
            settings.delivery.alertWebhookUrl = webhook.url().toString();
            change.accept(settings);
        }));
    }

    @Override
    public String page(String path) {
        Browser browser = new Browser(service.operator());
        String page = browser.open("/console" + path);
        assertThat(browser.status()).as(path).isEqualTo(200);
        return Browser.withoutLanguageForm(page);
    }

    @Override
    public String post(String path, String form) {
        String[] fields = Stream.of(form.split("&"))
                .filter(field -> !field.isEmpty())
                .map(field -> URLDecoder.decode(field, UTF_8))
                .toArray(String[]::new);
        return Browser.withoutLanguageForm(new Browser(service.operator()).send("/console" + path, fields));
    }

    @Override
    public List<Email> sent() {
        return service.emails().stream().map(Inbox.CaughtMail::mail).toList();
    }

    @Override
    public List<String> alerts() {
        return webhook.requests;
    }

    @Override
    public void close() {
        try (webhook) {
            service.close();
        }
    }
}
