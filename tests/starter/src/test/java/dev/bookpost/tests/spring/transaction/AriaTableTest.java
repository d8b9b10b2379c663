package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** MariaDB's storage engine Aria has no savepoints. */
@OnDatabases(Dbms.MARIADB)
class AriaTableTest {

    @Parameter
    Dbms dbms;

    @Test
    void a_transaction_that_has_read_an_aria_table_can_send_without_a_savepoint() throws SQLException {
        try (TransactionHost host = new TransactionHost(TransactionHost.Kind.JDBC, dbms.createDatabase());
                ConfigurableApplicationContext context = host.start(new FakeGateway())) {
            JdbcTemplate jdbc = new JdbcTemplate(host.pool);
            jdbc.execute("create table country (id int) engine = Aria");
            jdbc.execute("create table member (id int)");

            new TransactionTemplate(host.manager).executeWithoutResult(status -> {
                jdbc.queryForList("select * from country");
                jdbc.update("insert into member values (1)");
                assertThatThrownBy(status::createSavepoint).hasStackTraceContaining("SAVEPOINT");
                context.getBean(JavaMailSender.class).send(PublicMethods.message());
            });

            assertThat(Jdbc.count(host.pool, "member")).isOne();
            assertThat(context.getBean(MailOutbox.class).sendDue()).isOne();
        }
    }
}
