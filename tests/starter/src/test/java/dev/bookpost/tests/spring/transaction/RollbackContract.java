package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.job.RollbackCase;
import dev.bookpost.tests.spring.job.Rollbacks;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Runs each {@link RollbackCase} with each kind of transaction manager. PackagedRollbacksTest runs them on other Spring Boot versions. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class RollbackContract {

    private final Map<Kind, TransactionHost> hosts = new EnumMap<>(Kind.class);
    protected final Map<Kind, ConfigurableApplicationContext> contexts = new EnumMap<>(Kind.class);

    /** Returns the URL of a new database. */
    protected abstract String createDatabase();

    @BeforeAll
    void startApplications() throws SQLException {
        for (Kind kind : Kind.values()) {
            String url = createDatabase();
            Rollbacks.createTable(new DriverManagerDataSource(url));
            TransactionHost host = new TransactionHost(kind, url);
            hosts.put(kind, host);
            contexts.put(
                    kind, host.start(new FakeGateway(), List.of(Rollbacks.class), "bookpost.outbox.poll-interval=1h"));
        }
    }

    @AfterAll
    void stopApplications() {
        contexts.values().forEach(ConfigurableApplicationContext::close);
        hosts.values().forEach(TransactionHost::close);
    }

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
