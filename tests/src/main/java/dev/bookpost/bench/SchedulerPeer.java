package dev.bookpost.bench;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.serializer.Serializer;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.domain.outbox.MailGateway;
import org.jspecify.annotations.NullMarked;

/** db-scheduler with its fastest polling strategy, the same number of senders, and twice as many claimed tasks. */
@NullMarked
final class SchedulerPeer {

    private static final String CREATE_TASKS = """
            create table scheduled_tasks (
                task_name text, task_instance text, task_data bytea, execution_time timestamptz, picked boolean,
                picked_by text, last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint, priority smallint, primary key (task_name, task_instance));
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat)""";
    private static final String ADD_TASKS = """
            insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            select 'mail', gen_random_uuid(), ?, now(), false, 1 from generate_series(1, ?)""";

    private final Installation site;

    SchedulerPeer(Installation site) {
        this.site = site;
        site.sql.execute(CREATE_TASKS);
    }

    /** Returns emails per second. */
    double drain(MailGateway gateway, int emails) throws InterruptedException {
        site.sql.execute(ADD_TASKS, Serializer.DEFAULT_JAVA_SERIALIZER.serialize(Sample.JSON), emails);
        site.sql.execute("vacuum analyze scheduled_tasks");
        site.sql.execute("checkpoint");
        Scheduler scheduler = Scheduler.create(
                        site.pool,
                        Tasks.oneTime("mail", String.class)
                                .execute((task, context) -> gateway.send(Sample.mail(task.getData()))))
                .threads(DispatcherSettings.DEFAULT.senders())
                .pollUsingLockAndFetch(4, 20)
                .pollingInterval(DispatcherSettings.DEFAULT.poll())
                .build();
        scheduler.start();
        try {
            return DrainBench.rate(site, "scheduled_tasks", emails);
        } finally {
            scheduler.stop();
        }
    }
}
