package dev.bookpost.tests.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.tests.outbox.OutboxContract;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The contract must reject a store that would send duplicates. */
class OutboxContractTest {

    @Test
    void a_store_without_locks_fails_exactly_the_concurrent_tests() {
        assertThat(AnnotationSupport.findAnnotatedMethods(
                        OutboxContract.class, Test.class, HierarchyTraversalMode.TOP_DOWN))
                .filteredOn(OutboxContractTest::failsWithoutLocks)
                .extracting(Method::getName)
                .containsExactlyInAnyOrder(
                        "concurrent_claims_take_a_due_email_once",
                        "concurrent_claims_take_only_the_first_email_of_a_group",
                        "concurrent_claims_take_an_abandoned_email_once",
                        "concurrent_claims_take_a_published_email_once",
                        "an_email_is_not_taken_over_while_its_result_is_written");
    }

    private static boolean failsWithoutLocks(Method test) {
        try {
            ReflectionSupport.invokeMethod(test, new StoreWithoutLocks());
            return false;
        } catch (AssertionError expected) {
            return true;
        }
    }

    /** Reads committed data and writes at the commit, like SQL that lacks {@code for update}. */
    private static final class StoreWithoutLocks extends OutboxContract implements OutboxTransactions {

        private final InMemoryOutbox committed = new InMemoryOutbox();

        @Override
        public <R> R call(Function<OutboxRepository, R> work) {
            List<Runnable> writes = new ArrayList<>();
            InvocationHandler transaction = (proxy, method, arguments) -> {
                if (method.getReturnType() != void.class) {
                    return execute(method, arguments);
                }
                writes.add(() -> execute(method, arguments));
                return null;
            };
            R result = work.apply((OutboxRepository) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {OutboxRepository.class}, transaction));
            writes.forEach(Runnable::run);
            return result;
        }

        @Override
        public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
            return Optional.empty();
        }

        private Object execute(Method statement, Object[] arguments) {
            Object[] values = arguments == null ? new Object[0] : arguments;
            return committed.call(tx -> ReflectionSupport.invokeMethod(statement, tx, values));
        }

        @Override
        protected OutboxTransactions outbox() {
            return this;
        }

        @Override
        protected void add(NewMail mail) {
            committed.add(mail);
        }

        @Override
        protected void passTime(Duration time) {
            committed.advance(time);
        }
    }
}
