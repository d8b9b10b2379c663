package dev.bookpost.tests.spring.transaction;

import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.job.Rollbacks;
import dev.bookpost.tests.spring.transaction.TransactionHost.Kind;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An application for each kind of transaction manager. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RollbackFixture {

    private final Map<Kind, TransactionHost> hosts = new EnumMap<>(Kind.class);
    final Map<Kind, ConfigurableApplicationContext> contexts = new EnumMap<>(Kind.class);

    @Parameter
    Dbms dbms;

    @BeforeParameterizedClassInvocation
    void startApplications() throws SQLException {
        for (Kind kind : Kind.values()) {
            String url = dbms.createLibraryDatabase();
            Rollbacks.createTable(new DriverManagerDataSource(url));
            TransactionHost host = new TransactionHost(kind, url);
            hosts.put(kind, host);
            contexts.put(
                    kind, host.start(new FakeGateway(), List.of(Rollbacks.class), "bookpost.outbox.poll-interval=1h"));
        }
    }

    @AfterParameterizedClassInvocation
    void stopApplications() {
        contexts.values().forEach(ConfigurableApplicationContext::close);
        hosts.values().forEach(TransactionHost::close);
    }
}
