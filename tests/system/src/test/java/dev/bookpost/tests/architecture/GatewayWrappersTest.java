package dev.bookpost.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.bookpost.domain.outbox.MailGateway;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GatewayWrappersTest {

    /** A wrapper that inherits a default method hides what the wrapped gateway would have answered. */
    @Test
    void no_wrapper_inherits_a_default_method() {
        List<JavaClass> wrappers = ProductionClasses.ALL.stream()
                .filter(type -> type.isAssignableTo(MailGateway.class))
                .filter(type -> type.getAllFields().stream()
                        .anyMatch(field -> field.getRawType().isEquivalentTo(MailGateway.class)))
                .toList();

        assertThat(wrappers)
                .hasSizeGreaterThanOrEqualTo(4)
                .allSatisfy(wrapper -> assertThat(Stream.of(wrapper.reflect().getMethods())
                                .filter(method -> method.getDeclaringClass() == MailGateway.class))
                        .isEmpty());
    }
}
