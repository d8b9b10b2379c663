package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.spring.internal.config.AotSwitches;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.tests.http.LogRecorder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

/** Each change of a switch after the build. {@link AotSwitchesTest} runs real builds. */
class AotCheckTest {
    private static void change(Switch setting, boolean isOn) {
        MockEnvironment environment = new MockEnvironment().withProperty(setting.property(), String.valueOf(isOn));
        AotSwitches.check(environment, setting, !isOn);
    }

    @ParameterizedTest
    @CsvSource({"ENABLED,true", "ENABLED,false", "WEBHOOKS,false", "CONSOLE,false"})
    void a_change_is_refused_if_ignoring_it_would_send_or_expose_something(Switch setting, boolean isOn) {
        assertThatThrownBy(() -> change(setting, isOn)).hasMessageContaining(setting.property() + " is " + isOn);
    }

    @ParameterizedTest
    @CsvSource({"TRACING,true", "TRACING,false", "WEBHOOKS,true", "CONSOLE,true"})
    void any_other_change_is_a_warning(Switch setting, boolean isOn) {
        try (LogRecorder log = new LogRecorder("dev.bookpost")) {
            change(setting, isOn);

            assertThat(log.messages()).singleElement().asString().contains(setting.property() + " is " + isOn);
        }
    }
}
