package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FullDiskTest {

    @Test
    void the_services_console_names_a_full_disk_and_the_email_is_recorded_afterwards() {
        Sql database = Sql.sampleDatabase();
        database.execute("create function refuse() returns trigger language plpgsql as 'begin raise disk_full; end'");
        database.execute("create trigger refuse before insert on email_history execute function refuse()");
        try (TestService service = new TestService(database.url(), 4)) {
            Browser operator = new Browser(service.anonymous());
            operator.send("/sign-in", "who=known", "email=op@example.test", "password=operator-Passw0rd!");
            assertThat(service.invite("ann@mail.example")).isEqualTo(201);

            Eventually.until(() -> operator.open("/console").contains("Don’t restart this process yet"));
            assertThat(operator.open("/console")).contains("Sending has stopped", "The database’s disk is full");

            database.execute("drop function refuse cascade");
            Eventually.until(() -> operator.open("/console").contains("Sending normally"));
            assertThat(service.recipients()).containsOnlyOnce("ann@mail.example");
        }
    }
}
