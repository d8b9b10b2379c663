package dev.bookpost.providers.outbox.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.tests.providers.Emails;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.StandIn.Behaviour;
import dev.bookpost.tests.providers.TestCertificate;
import dev.bookpost.tests.providers.TunnelProxy;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure is uncertain only once the request may have reached the provider. */
@Tag("slow")
class ConnectionFailuresTest {

    private static final Duration AMPLE = Duration.ofSeconds(20);

    private static SendOutcome send(StandIn standIn, TunnelProxy proxy, SSLContext tls, Duration deadline) {
        Proxies proxies = new Proxies(null, Map.of("HTTPS_PROXY", "http://ann:hunter2@127.0.0.1:" + proxy.port()));
        ProviderUrl url = ProviderUrl.parse(TunnelProxy.urlOf(standIn));
        try (ApiGateway gateway =
                ApiProviders.gateway(url, Emails.COMPOSED, new HttpTransport(proxies, tls, deadline, AMPLE))) {
            return gateway.submit(new SendRequest(Emails.simple(), () -> true)).outcome();
        }
    }

    private static void assertUnreachable(SendOutcome outcome, String why) {
        assertThat(outcome).isInstanceOf(Unreachable.class);
        assertThat(outcome.reply().text())
                .contains(why, "through the proxy 127.0.0.1")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend"})
    void a_failure_of_the_proxy_or_of_tls_is_unreachable(String provider) throws Exception {
        SSLContext trusting = TestCertificate.SHARED.tls();
        try (StandIn standIn = StandIn.of(provider);
                TunnelProxy proxy = new TunnelProxy(standIn)) {
            assertThat(send(standIn, proxy, trusting, AMPLE)).isInstanceOf(Delivered.class);
            assertThat(proxy.requests)
                    .singleElement()
                    .asString()
                    .startsWith("CONNECT " + TestCertificate.HOST + ":443 ");
            assertThat(standIn.requests().getFirst().headers()).doesNotContainKey("Proxy-Authorization");

            assertUnreachable(send(standIn, proxy, null, AMPLE), "TLS failed");
            proxy.status = "403 Forbidden";
            assertUnreachable(send(standIn, proxy, trusting, AMPLE), "403");
            proxy.status = "407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"proxy\"";
            assertUnreachable(send(standIn, proxy, trusting, AMPLE), "requires a login");
            proxy.status = null;
            assertUnreachable(send(standIn, proxy, trusting, Duration.ofMillis(200)), "timed out");
            assertThat(standIn.requests()).hasSize(1);

            proxy.status = "200 OK";
            standIn.always(Behaviour.LOSE_REPLY);
            assertThat(send(standIn, proxy, trusting, AMPLE))
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            rejected -> assertThat(rejected.uncertain()).isTrue());
        }
    }

    @Test
    void closing_lets_an_email_in_flight_finish() throws Exception {
        try (StandIn standIn = StandIn.of("postmark")) {
            ApiGateway gateway = Emails.gateway(standIn.url());
            standIn.onAccepted = email -> gateway.close();
            assertThat(gateway.send(Emails.simple())).isInstanceOf(Delivered.class);
        }
    }
}
