package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.spring.SpringHost;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import net.ttddyy.observation.tracing.DataSourceObservationListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mail.javamail.JavaMailSender;

/** The predicate in docs/using/special-setups.md keeps the dispatcher's queries out of an application's traces. */
@Tag("slow")
class JdbcTracingTest extends SpringHost {

    private static final String RULE =
            "context.getParentObservation() instanceof Observation parent && !parent.isNoop()";

    private static boolean jdbcOnlyInsideTraces(String name, Observation.Context context) {
        return !name.startsWith("jdbc.")
                || (context.getParentObservation() instanceof Observation parent && !parent.isNoop());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_the_queries_of_requests_are_traced(boolean hasPredicate) throws IOException {
        Set<Thread> traced = ConcurrentHashMap.newKeySet();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context observed) {
                return "jdbc.query".equals(observed.getName());
            }

            @Override
            public void onStart(Observation.Context observed) {
                traced.add(Thread.currentThread());
            }
        });
        if (hasPredicate) {
            registry.observationConfig().observationPredicate(JdbcTracingTest::jdbcOnlyInsideTraces);
        }
        DataSourceObservationListener tracer = new DataSourceObservationListener(registry);
        DataSource observed = ProxyDataSourceBuilder.create(pool)
                .listener(tracer)
                .methodListener(tracer)
                .build();
        start(observed, beans -> {});

        Observation.createNotStarted("request", registry)
                .observe(() -> context.getBean(JavaMailSender.class).send(message(ANN)));
        awaitAccepted(1);

        assertThat(traced.remove(Thread.currentThread())).isTrue();
        assertThat(traced.isEmpty()).as("%s", traced).isEqualTo(hasPredicate);
        assertThat(Shell.PROJECT.resolve("docs/using/special-setups.md"))
                .content(StandardCharsets.UTF_8)
                .contains(RULE);
    }
}
