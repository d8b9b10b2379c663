package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.spring.SpringHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Pastes the production checklist into an application with a bounded {@code @Async} executor and a busy alarm inbox, whose
 * mail server refuses the password for five days. Time passes by moving the stored times back.
 */
@Tag("slow")
class ChecklistOutageTest extends SpringHost {
    private static final String ALARMS = "alarms@shop.example";
    private static final Duration OUTAGE = Duration.ofDays(5);
    private static final Duration STEP = Duration.ofHours(12);
    private static final int GUESTS = 40;
    private static final int ALARMS_PER_STEP = 60; // 120 a day

    static class Invitations {
        @Autowired
        JavaMailSender sender;

        @Async
        public void invite(String address) {
            sender.send(message(address));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class Shop {
        @Bean
        Invitations invitations() {
            return new Invitations();
        }

        @Bean
        ThreadPoolTaskExecutor taskExecutor() {
            ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
            executor.setCorePoolSize(3);
            executor.setMaxPoolSize(3);
            executor.setQueueCapacity(11);
            return executor;
        }
    }

    private List<String> committed;
    private TransactionTemplate transaction;

    @Test
    void every_committed_email_arrives_once() throws IOException {
        liveThroughTheOutageWith();

        assertThat(committed).hasSize(640);
        assertThat(provider.recipients()).containsExactlyInAnyOrderElementsOf(committed);
    }

    /** This and the next test show that the scenario would notice such a line in the checklist. */
    @Test
    void an_expiry_would_lose_the_oldest_emails() throws IOException {
        liveThroughTheOutageWith("bookpost.outbox.expire-after=4d");

        assertThat(provider.recipients()).containsOnly(ALARMS);
    }

    @Test
    void a_limit_per_recipient_would_lose_alarms() throws IOException {
        liveThroughTheOutageWith("bookpost.outbox.max-per-recipient=100");

        assertThat(provider.recipients()).hasSizeLessThan(committed.size());
        assertThat(provider.recipients()).filteredOn(to -> !to.equals(ALARMS)).hasSize(GUESTS);
    }

    private void liveThroughTheOutageWith(String... options) throws IOException {
        AtomicInteger refusedLogins = new AtomicInteger();
        provider.script = (stage, argument) -> {
            if (!stage.equals("AUTH")) {
                return null;
            }
            refusedLogins.incrementAndGet();
            return "535 5.7.8 Username and Password not accepted";
        };
        JdbcMailOutbox application = startShop(options);

        inviteGuests();
        for (Duration elapsed = Duration.ZERO; elapsed.compareTo(OUTAGE) < 0; elapsed = elapsed.plus(STEP)) {
            raiseAlarms();
            int earlierLogins = refusedLogins.get();
            assertThat(application.sendDue()).isZero();
            assertThat(refusedLogins).hasValueGreaterThan(earlierLogins);
            advanceClock(STEP);
        }

        provider.script = (stage, argument) -> null;
        application.start();
        Eventually.until(() -> {
            Stats stats = application.stats();
            return stats.due() + stats.sending() == 0;
        });
    }

    /** The dispatcher stays off during the outage, because its own pauses run on the real clock. */
    private JdbcMailOutbox startShop(String... options) throws IOException {
        committed = new ArrayList<>();
        DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
        transaction = new TransactionTemplate(manager);
        MockEndpoint webhook = closeLater(new MockEndpoint(number -> "ok"));
        Stream<String> own = Stream.of(
                "spring.mail.username=shop",
                "spring.mail.password=secret",
                "bookpost.outbox.dispatch=false",
                ProductionChecklistTest.KEY,
                "ALERT_WEBHOOK_URL=" + webhook.url());
        start(
                pool,
                beans -> {
                    beans.registerBean(DataSourceTransactionManager.class, () -> manager);
                    beans.registerBean(Shop.class);
                },
                Stream.of(ProductionChecklistTest.block(0), own, Stream.of(options))
                        .flatMap(lines -> lines)
                        .toArray(String[]::new));
        return context.getBean(JdbcMailOutbox.class);
    }

    /** One transaction makes more calls than the executor can hold, but slowly enough for it to keep up. */
    private void inviteGuests() {
        ThreadPoolExecutor executor =
                context.getBean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor();
        transaction.executeWithoutResult(status -> {
            for (int guest = 0; guest < GUESTS; guest++) {
                Eventually.until(() -> executor.getQueue().remainingCapacity() > 0);
                committed.add("guest" + guest + "@mail.example");
                context.getBean(Invitations.class).invite(committed.getLast());
            }
        });
        executor.close(); // waits for the calls
    }

    private void raiseAlarms() {
        JavaMailSender sender = context.getBean(JavaMailSender.class);
        transaction.executeWithoutResult(status -> {
            for (int alarm = 0; alarm < ALARMS_PER_STEP; alarm++) {
                sender.send(message(ALARMS));
                committed.add(ALARMS);
            }
        });
        transaction.executeWithoutResult(status -> {
            sender.send(message("rolled-back@mail.example"));
            status.setRollbackOnly();
        });
    }

    /** The outbox reads the database's clock, so this ages every time in its tables, and in each email's attempts. */
    private void advanceClock(Duration time) {
        List<String> updates = db.fetch("""
                select format('update bookpost.%I set %s', table_name,
                  string_agg(format('%1$I = %1$I - interval %2$L', column_name, ?::text), ', '))
                from information_schema.columns join information_schema.tables using (table_schema, table_name)
                where table_schema = 'bookpost' and table_type = 'BASE TABLE' and udt_name = 'timestamptz'
                group by table_name""", time.toString()).getValues(0, String.class);
        updates.forEach(db::execute);
        db.execute("""
                update bookpost.email_outbox set log = (
                  select jsonb_agg(attempt || jsonb_build_object('at', (attempt ->> 'at')::timestamptz - ?::interval) order by n)
                  from jsonb_array_elements(log) with ordinality as attempts (attempt, n))
                where log <> '[]'""", time.toString());
    }
}
