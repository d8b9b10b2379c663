package host;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.TransactionalOutbox;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Starts one application for each argument, which holds its options. Each has a captured and a queued email. */
@SpringBootApplication
@RestController
public class Host {

    private static final String SECRET = "code-471100";

    public static void main(String[] applications) {
        for (String options : applications) {
            ApplicationContext context = SpringApplication.run(Host.class, options.split(" "));
            UUID captured = enqueue(context);
            context.getBean(JdbcMailOutbox.class).sendDue();
            System.out.println(context.getEnvironment()
                    .resolvePlaceholders("READY ${local.server.port} ${local.management.port} " + captured + " "
                            + enqueue(context)));
        }
    }

    private static UUID enqueue(ApplicationContext context) {
        OutgoingEmail email = OutgoingEmail.to("ann@mail.example")
                .subject(SECRET)
                .text(SECRET)
                .html(SECRET)
                .attach("code.txt", "text/plain", SECRET.getBytes(StandardCharsets.UTF_8));
        return context.getBean(TransactionTemplate.class)
                .execute(status -> context.getBean(TransactionalOutbox.class).enqueue(email));
    }

    @GetMapping("/open/{dispatch}")
    void dispatch(@PathVariable("dispatch") String dispatch, HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        switch (dispatch) {
            case "forward" -> request.getRequestDispatcher("/outbox/mails").forward(request, response);
            case "include" -> request.getRequestDispatcher("/outbox/mails").include(request, response);
            default -> request.startAsync().dispatch("/outbox/mails");
        }
    }
}
