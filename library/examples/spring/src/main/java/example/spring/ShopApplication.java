package example.spring;

import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;

/** Signs up each address on standard input. The outbox needs no setup code. */
@SpringBootApplication
@NullMarked
public class ShopApplication {

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(ShopApplication.class, arguments);
                Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
            while (input.hasNext()) {
                String address = input.next();
                try {
                    context.getBean(SignUpService.class).signUp(address);
                    System.out.println("Signed up " + address);
                } catch (DataIntegrityViolationException | IllegalArgumentException e) {
                    System.out.println("Rolled back " + address + ": " + e.getMessage());
                }
            }
        }
    }
}
