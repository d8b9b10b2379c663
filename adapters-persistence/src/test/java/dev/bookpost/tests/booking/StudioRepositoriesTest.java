package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.ResourceRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.persistence.Database;
import dev.bookpost.tests.TestDatabase;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

class StudioRepositoriesTest {

    @Test
    void callers_and_stores_that_look_repositories_up_by_class_get_the_same_ones() {
        new Database(TestDatabase.shared()).transactions(() -> {}).run(tx -> {
            // A decorator written for 0.3 implements only ResourceRepository.
            var decorator = (ResourceRepository) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ResourceRepository.class},
                    (proxy, method, arguments) -> method.invoke(tx.resources(), arguments));
            var decorated = new Transaction(tx.members(), decorator, tx.bookings(), tx.outbox(), tx.mailDesk());

            assertThat(accessors()).isNotEmpty().allSatisfy(accessor -> {
                Object typed = ReflectionSupport.invokeMethod(accessor, StudioRepositories.of(tx));
                assertThat((Object) tx.repository(accessor.getReturnType())).hasSameClassAs(typed);
                assertThat(ReflectionSupport.invokeMethod(accessor, StudioRepositories.of(decorated)))
                        .hasSameClassAs(typed);
            });
        });
    }

    private static Stream<Method> accessors() {
        return Stream.of(StudioRepositories.class.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()));
    }
}
