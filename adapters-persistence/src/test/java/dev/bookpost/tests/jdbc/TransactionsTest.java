package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.tests.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionsTest {

    private static final Sql DATABASE = Sql.emptyDatabase();
    private static final String REPLACE_PREPARED_COMMIT = """
            do $$
            declare
                taken text := (select name from pg_prepared_statements where statement = 'COMMIT');
            begin
                execute format('deallocate %I', taken);
                execute format('prepare %I as delete from note where false', taken);
            end $$
            """;

    private final HikariDataSource pool = TestDatabase.pool(DATABASE.url(), 1);
    private final JdbcTransactions transactions = new JdbcTransactions(pool, null);

    @BeforeEach
    void createTable() {
        DATABASE.execute("drop table if exists note; create table note (id int primary key)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void work_is_stored_when_the_name_of_the_prepared_commit_belongs_to_another_statement() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("insert into note values (1)");
            connection.commit(); // The driver prepares its COMMIT here.
        }
        transactions.call(db -> db.execute("insert into note values (2)") + db.execute(REPLACE_PREPARED_COMMIT));
        assertThat(DATABASE.column("select id from note")).containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void a_swallowed_error_does_not_become_a_successful_commit() {
        assertThatThrownBy(() -> transactions.call(db -> {
                    db.execute("insert into note values (1)");
                    assertThatThrownBy(() -> db.fetch("select 1 / 0")).hasMessageContaining("division by zero");
                    return "done";
                }))
                .rootCause()
                .isInstanceOf(SQLException.class);
        assertThat(DATABASE.count("note")).isZero();
    }

    @Test
    void any_kind_of_statement_can_come_first_and_has_the_timeouts() {
        assertFirst(db -> db.execute("insert into note values (?), (?)", 1, 2), 2);
        assertFirst(db -> db.fetchValue("select id from note where id = ?", 2), 2);
        assertFirst(
                db -> db.deleteFrom(DSL.table("note"))
                        .where("id = 1")
                        .returningResult(DSL.field("id"))
                        .fetchSingle()
                        .value1(),
                1);
        assertFirst(
                db -> db.batch("insert into note values (?)").bind(3).bind(4).execute().length, 2);
        assertFirst(
                db -> db.batch("delete from note", "insert into note values (5)")
                        .execute()[0],
                3);
        assertFirst(db -> db.fetchValue("show lock_timeout"), "10s");
    }

    private void assertFirst(Function<DSLContext, Object> statement, Object expected) {
        List<Object> results = transactions.call(
                db -> List.of(statement.apply(db), db.fetchValue("show idle_in_transaction_session_timeout")));
        assertThat(results).containsExactly(expected, "10s");
    }

    @Test
    void nothing_stays_in_the_session() {
        DATABASE.execute("create schema \"Mail ? Room\"");
        DSLContext session = DSL.using(pool, SQLDialect.POSTGRES);
        String settings = "select name || setting from pg_settings";
        List<?> before = session.fetchValues(settings);
        Object schema =
                new JdbcTransactions(pool, "Mail ? Room").call(db -> db.fetchValue("select current_schema()::text"));
        assertThat(schema).isEqualTo("Mail ? Room");
        assertThat(session.fetchValues(settings)).isEqualTo(before);
    }

    @Test
    void a_deadlock_victim_runs_again() {
        AtomicInteger runs = new AtomicInteger();
        transactions.call(db -> {
            db.execute("insert into note values (?)", runs.incrementAndGet());
            return runs.get() == 1 ? db.execute("do $$ begin raise deadlock_detected; end $$") : 0;
        });
        assertThat(DATABASE.column("select id from note")).containsExactly("2");
    }
}
