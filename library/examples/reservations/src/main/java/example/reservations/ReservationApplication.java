package example.reservations;

import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;

/** Runs each line of standard input: {@code reserve CONCERT ADDRESS} or {@code cancel NUMBER}. */
@SpringBootApplication
@NullMarked
public class ReservationApplication {

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(ReservationApplication.class, arguments);
                Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
            while (input.hasNextLine()) {
                try {
                    Reservation reservation = run(context.getBean(ReservationService.class), input.nextLine());
                    System.out.println("Reservation " + reservation.id + ": " + reservation.status);
                } catch (DataAccessException | IllegalArgumentException e) {
                    System.out.println("Refused: " + e.getMessage());
                }
            }
        }
    }

    private static Reservation run(ReservationService service, String line) {
        String[] words = line.strip().split("\\s+");
        if (words.length == 3 && words[0].equals("reserve")) {
            return service.reserve(words[1], words[2]);
        }
        if (words.length == 2 && words[0].equals("cancel")) {
            return service.cancel(Long.parseLong(words[1]));
        }
        throw new IllegalArgumentException("Enter \"reserve CONCERT ADDRESS\" or \"cancel NUMBER\"");
    }
}
