package dev.bookpost.tests.compatibility;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What an application relies on without naming it in Java code. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LibraryInterfaceTest {

    private final Sql database = Sql.emptyDatabase();
    private final FakeGateway gateway = new FakeGateway();

    @AutoClose
    private final HikariDataSource pool = Cli.pool(database.url(), 3);

    @AutoClose
    private final JdbcMailOutbox outbox =
            MailOutbox.builder(pool).gateway(gateway).from("hello@shop.example").build();

    @Test
    void the_library_keeps_its_defaults() throws IOException, SQLException {
        List<String> defaults = new ArrayList<>(ObservedOptions.of(database, outbox, gateway, 4));
        DispatcherSettings settings = DispatcherSettings.DEFAULT;
        defaults.addAll(List.of(
                "DispatcherSettings senders=" + settings.senders(),
                "DispatcherSettings batch=" + settings.batch(),
                "DispatcherSettings poll=" + settings.poll(),
                "DispatcherSettings sendDeadline=" + settings.sendDeadline(),
                "DispatcherSettings margin=" + settings.margin(),
                "DispatcherSettings maxPerSecond=" + settings.maxPerSecond()));
        Released.assertKept("library-defaults.txt", defaults);
    }

    /** Callers pass arguments by name or by position. An overload would make their calls and grants ambiguous. */
    @Test
    void outbox_enqueue_keeps_its_signature() throws IOException {
        Released.assertKept("outbox-enqueue.txt", database.column("""
                with f as (select * from pg_proc where proname = 'outbox_enqueue')
                select format('argument %s %s', to_char(n, 'FM00'), argument)
                    from f, string_to_table(pg_get_function_arguments(oid), ', ') with ordinality a (argument, n)
                union all select 'required arguments ' || pronargs - pronargdefaults from f
                union all select 'returns ' || pg_get_function_result(oid) from f
                union all select 'security definer' from f where prosecdef
                union all select 'needs a grant' from f where not has_function_privilege('public', oid, 'execute')
                union all select 'functions with this name ' || count(*) from f"""));
    }
}
