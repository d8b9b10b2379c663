package dev.bookpost.tests.spring.job;

import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;

/** Sends from a row callback, outside any transaction. With {@code job.route}, MyBatis-Plus routes the thread to that database first. */
public final class SendWhileReading {

    public SendWhileReading(JdbcTemplate jdbc, JavaMailSender sender, Environment environment)
            throws ReflectiveOperationException {
        String route = environment.getProperty("job.route");
        if (route != null) {
            Class.forName("com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder")
                    .getMethod("push", String.class)
                    .invoke(null, route);
        }
        System.out.println("Data source: " + jdbc.getDataSource().getClass().getSimpleName());
        RowCallbackHandler send = row -> {
            SimpleMailMessage message = new SimpleMailMessage();
            message.setFrom("hello@shop.example");
            message.setTo("ann@mail.example");
            message.setText("Read from " + row.getString(1));
            sender.send(message);
        };
        jdbc.query("select database()", send);
    }
}
