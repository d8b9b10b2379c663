package dev.bookpost.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeferredPortTest {

    private final RuntimeException outage = new IllegalStateException("The database is unavailable");
    private final OutboxStore store = DeferredPort.store(
            connection -> {
                throw outage;
            },
            () -> {});

    @Test
    void the_store_and_its_parts_can_be_logged_and_compared_without_the_database() {
        assertThat(List.of(store, store.bounces(), store.mailboxStatus(), store.captures(), store.alerts()))
                .doesNotHaveDuplicates()
                .allSatisfy(port -> assertThat(port.toString()).contains("DeferredPort"))
                .contains(store);
    }

    @Test
    void a_call_throws_the_reason_why_the_store_cannot_be_opened() {
        assertThatThrownBy(store::stats).isSameAs(outage);
        assertThatThrownBy(() -> store.bounces().count(BounceType.HARD)).isSameAs(outage);
    }

    /** The proxy finds these methods by name, so the compiler does not notice one that is renamed or added. */
    @Test
    void every_part_and_the_ping_work_without_opening_the_store() throws ReflectiveOperationException {
        for (Method method : OutboxStore.class.getMethods()) {
            Class<?> result = method.getReturnType();
            if (result.isInterface() && result.getName().startsWith("dev.bookpost.")) {
                assertThat(method.invoke(store)).isInstanceOf(result);
            }
        }
        store.ping();
    }
}
