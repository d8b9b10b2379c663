package dev.bookpost.providers.outbox.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.providers.Proxies;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {

    private static final URI API = URI.create("https://api.provider.example/emails");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://proxy:3128/ | ''                                | proxy:3128
            proxy              | ''                                | proxy:80
            ''                 | ''                                |
            proxy:1            | *                                 |
            proxy:1            | localhost, PROVIDER.example       |
            proxy:1            | .provider.example                 |
            proxy:1            | *.provider.example                |
            proxy:1            | api.provider.example:443          |
            proxy:1            | vider.example,provider.example:80 | proxy:1
            """)
    void the_environment_selects_the_proxy(String proxy, String exceptions, String expected) {
        Proxies proxies = new Proxies(null, Map.of("https_proxy", proxy, "NO_PROXY", exceptions));
        assertThat(proxies.describeRoute(API))
                .isEqualTo(API.getHost() + (expected == null ? "" : " through the proxy " + expected));
        assertThat(proxies.select(URI.create("http://127.0.0.1:8080"))).containsExactly(Proxy.NO_PROXY);
    }

    @Test
    void the_jvms_proxy_comes_first_and_never_gets_the_others_login() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://ann:a+b%40c@proxy:1");
        assertThat(new Proxies(null, environment).authorizationFor(API)).contains("Basic YW5uOmErYkBj");
        Proxies both = new Proxies(ProxySelector.of(InetSocketAddress.createUnresolved("jvm", 2)), environment);
        assertThat(both.describeRoute(API)).endsWith("jvm:2");
        assertThat(both.authorizationFor(API)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://ann:hunter2@proxy:1", "https://proxy:1", "http://ann:hunter2@proxy:99999"})
    void an_unusable_proxy_is_refused_without_its_password(String proxy) {
        assertThatThrownBy(() -> new Proxies(null, Map.of("HTTPS_PROXY", proxy)))
                .hasMessageStartingWith("HTTPS_PROXY must")
                .hasMessageNotContaining("hunter2");
    }
}
