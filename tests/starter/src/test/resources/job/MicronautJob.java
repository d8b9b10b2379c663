import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import io.micronaut.context.ApplicationContext;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import io.micronaut.transaction.TransactionOperations;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** Follows the manual's section on Micronaut Data. It commits Ann's email, and rolls back Bob's. The argument is the mail server's URL. */
public final class MicronautJob {

    public static void main(String[] arguments) {
        Map<String, Object> properties = Map.of(
                "datasources.default.url", "jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1",
                "datasources.default.driver-class-name", "org.h2.Driver");
        try (ApplicationContext context = ApplicationContext.builder().deduceEnvironment(false).properties(properties).start()) {
            DataSource dataSource = context.getBean(DataSource.class);
            TransactionOperations<?> transactions = context.getBean(TransactionOperations.class);
            try (JdbcMailOutbox outbox = MailOutbox.builder(DelegatingDataSource.unwrapDataSource(dataSource))
                    .url(arguments[0])
                    .from("hello@shop.example")
                    .build()) {
                for (String name : List.of("bob", "ann")) {
                    transactions.executeWrite(status -> {
                        try (Connection connection = dataSource.getConnection()) {
                            outbox.enqueue(connection, OutgoingEmail.to(name + "@mail.example").subject("Welcome").text("Hello"));
                        }
                        if (name.equals("bob")) {
                            status.setRollbackOnly();
                        }
                        return name;
                    });
                }
                outbox.sendDue();
            }
        }
    }
}
