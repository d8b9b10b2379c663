package dev.bookpost.domain.studio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.internal.BookingTerms;
import dev.bookpost.domain.studio.internal.InternalRepositories;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandInsTest {

    @Test
    void every_method_returns_an_empty_result_except_those_that_read_the_event_feed() throws Exception {
        List<String> unsupported = new ArrayList<>();
        for (RecordComponent repository : InternalRepositories.class.getRecordComponents()) {
            Object standIn = repository.getAccessor().invoke(StandIns.REPOSITORIES);
            for (Method method : repository.getType().getMethods()) {
                if (Modifier.isAbstract(method.getModifiers())) {
                    try {
                        assertThat(method.invoke(standIn, anyArguments(method)))
                                .isIn(null, false, Optional.empty(), List.of(), Set.of(), Map.of());
                    } catch (InvocationTargetException e) {
                        assertThat(e).hasCauseInstanceOf(UnsupportedOperationException.class);
                        unsupported.add(repository.getName() + "." + method.getName());
                    }
                }
            }
        }
        assertThat(unsupported)
                .containsExactlyInAnyOrder(
                        "events.assignPositions", "events.countAfter", "events.newest", "events.webhook");
    }

    @Test
    void a_booking_has_no_recorded_terms() {
        assertThat(StandIns.REPOSITORIES.terms().find(UUID.randomUUID())).isEqualTo(BookingTerms.NONE);
    }

    private static Object[] anyArguments(Method method) {
        return Stream.of(method.getParameterTypes())
                .map(type -> type.isPrimitive() ? 0 : null)
                .toArray();
    }
}
