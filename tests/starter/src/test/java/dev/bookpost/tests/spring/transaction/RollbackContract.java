package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.spring.job.RollbackCase;
import dev.bookpost.tests.spring.job.Rollbacks;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each {@link RollbackCase} with each kind of transaction manager. PackagedRollbacksTest runs them on other Spring Boot versions. */
@Tag("slow")
@OnDatabases
class RollbackContract extends RollbackFixture {

    static Stream<Arguments> cases() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(RollbackCase.values()).map(each -> Arguments.of(kind, each)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void an_email_follows_the_transaction_that_caused_it(Kind kind, RollbackCase each) {
        assertThatNoException().isThrownBy(() -> Rollbacks.check(contexts.get(kind), each));
    }
}
