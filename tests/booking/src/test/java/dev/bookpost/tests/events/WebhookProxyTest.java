package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.http.outbox.webhook.WebhookClient;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.providers.TestCertificate;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Test;

/** The route that alerts and events take when {@code HTTPS_PROXY} is set. */
class WebhookProxyTest {

    private static final TestCertificate CERTIFICATE = TestCertificate.create("localhost");
    private static final String ACCEPTED = "204 No Content\n\n";

    private final URI url = URI.create("https://localhost:" + Ports.next() + "/hook");

    @Test
    void a_receiver_that_can_be_reached_directly_still_is() throws Exception {
        try (CannedServer proxy = proxy();
                CannedServer receiver = receiver();
                WebhookClient client = client(proxy, "")) {
            assertThat(post(client)).isEqualTo(204);
            assertThat(receiver.requests).hasSize(1);
            assertThat(proxy.requests).isEmpty();
        }
    }

    @Test
    void any_other_is_reached_through_the_proxy_until_that_fails() throws Exception {
        CannedServer proxy = proxy();
        try (WebhookClient client = client(proxy, "")) {
            assertThat(post(client)).isEqualTo(204);
            assertThat(proxy.requests)
                    .containsExactly("CONNECT " + url.getAuthority() + " HTTP/1.1", "POST /hook HTTP/1.1");
            try (CannedServer receiver = receiver()) {
                assertThat(post(client)).isEqualTo(204);
                assertThat(receiver.requests).isEmpty();
                proxy.close();
                assertThatThrownBy(() -> post(client)).isInstanceOf(ExecutionException.class);
                assertThat(post(client)).isEqualTo(204);
                assertThat(receiver.requests).hasSize(1);
            }
        } finally {
            proxy.close();
        }
    }

    @Test
    void a_proxy_that_wants_a_login_is_not_preferred() throws Exception {
        try (CannedServer proxy = new CannedServer("407 Login\nContent-Length: 0\n\n");
                WebhookClient client = client(proxy, "")) {
            assertThat(post(client)).isEqualTo(407);
            try (CannedServer receiver = receiver()) {
                assertThat(post(client)).isEqualTo(204);
                assertThat(receiver.requests).hasSize(1);
            }
        }
    }

    @Test
    void no_proxy_is_obeyed() throws Exception {
        try (CannedServer proxy = proxy();
                WebhookClient client = client(proxy, "localhost")) {
            assertThatThrownBy(() -> post(client)).hasCauseInstanceOf(ConnectException.class);
            assertThat(proxy.requests).isEmpty();
        }
    }

    private static CannedServer proxy() throws Exception {
        return new CannedServer(ServerSocketFactory.getDefault(), 0, ACCEPTED, CERTIFICATE.tls());
    }

    private CannedServer receiver() throws Exception {
        return new CannedServer(CERTIFICATE.tls().getServerSocketFactory(), url.getPort(), ACCEPTED, null);
    }

    private WebhookClient client(CannedServer proxy, String exceptions) throws Exception {
        Proxies proxies = new Proxies(null, Map.of("HTTPS_PROXY", proxy.url().toString(), "NO_PROXY", exceptions));
        return new WebhookClient(
                url, HttpClient.newBuilder().sslContext(CERTIFICATE.tls()), proxies, Eventually.LONGEST);
    }

    private static int post(WebhookClient client) throws Exception {
        return client.send(
                        HttpRequest.newBuilder().POST(BodyPublishers.noBody()),
                        BodyHandlers.discarding(),
                        Eventually.LONGEST)
                .statusCode();
    }
}
