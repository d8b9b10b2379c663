package dev.bookpost.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BootVersionTest {

    @Test
    void only_versions_before_3_2_are_refused() {
        Stream.of("3.2.0", "3.10.0", "4.0.1", "10.0.0", null).forEach(BootVersion::check);

        for (String version : List.of("2.7.18", "3.1.12")) {
            assertThatThrownBy(() -> BootVersion.check(version)).hasMessageContainingAll("3.2 or newer", version);
        }
    }
}
