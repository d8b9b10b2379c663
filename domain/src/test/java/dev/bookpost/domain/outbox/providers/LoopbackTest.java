package dev.bookpost.domain.outbox.providers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LoopbackTest {

    @Test
    void localhostAndLoopbackAddressesMatch() {
        assertThat(List.of("localhost", "LocalHost", "127.0.0.1", "127.255.10.9", "127.1"))
                .allMatch(Loopback::matches);
        assertThat(List.of("::1", "[::1]", "0:0:0:0:0:0:0:1")).allMatch(Loopback::matches);
    }

    @Test
    void namesThatOnlyLookLocalDoNotMatch() {
        assertThat(List.of("127.example.com", "127.0.0.1.example.com", "localhost.example.com", "127.0.0.256"))
                .noneMatch(Loopback::matches);
        assertThat(List.of("", "127", "127.0.0.0.1", "128.0.0.1", "0.0.0.0", "::", "::11", "1::1", "[::1"))
                .noneMatch(Loopback::matches);
    }
}
