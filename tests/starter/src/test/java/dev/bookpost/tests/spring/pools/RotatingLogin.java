package dev.bookpost.tests.spring.pools;

import dev.bookpost.tests.jdbc.Jdbc;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database user with all rights, whose password can be changed. */
final class RotatingLogin implements AutoCloseable {

    private final String user = "app_" + UUID.randomUUID().toString().substring(0, 8);
    private final String adminUrl;
    private final DataSource admin;
    private final boolean isPostgres;
    private final boolean isH2;
    private String password = "first";

    RotatingLogin(String adminUrl) {
        this.adminUrl = adminUrl;
        admin = new DriverManagerDataSource(adminUrl);
        isPostgres = adminUrl.startsWith("jdbc:postgresql");
        isH2 = adminUrl.startsWith("jdbc:h2");
        if (isPostgres || isH2) {
            Jdbc.query(admin, "create user " + user + " password 'first' " + (isH2 ? "admin" : "superuser"));
        } else {
            Jdbc.query(admin, "create user " + user + " identified by 'first'");
            Jdbc.query(admin, "grant all on * to " + user);
            // The application's own Flyway tries to read this on MySQL, and Druid discards a connection that is denied.
            Jdbc.query(admin, "grant select on performance_schema.* to " + user);
        }
    }

    String url() {
        return isH2
                ? adminUrl + ";USER=" + user + ";PASSWORD=" + password
                : adminUrl.replaceAll("(user|password)=[^&]*&?", "")
                        .replaceFirst("\\?", "?user=" + user + "&password=" + password + "&");
    }

    void changePassword() {
        password = "second";
        String elsewhere = isH2 ? " set password" : " identified by";
        String clause = isPostgres ? " password" : elsewhere;
        Jdbc.query(admin, "alter user " + user + clause + " 'second'");
    }

    @Override
    public void close() {
        if (isPostgres) {
            Jdbc.query(admin, "drop owned by " + user);
        }
        Jdbc.query(admin, "drop user " + user);
    }
}
