package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.member.Staff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Role;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Objects;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "operator", description = "Manage operators and viewers.")
final class OperatorCommands {

    @Mixin
    private DatabaseSettings settings;

    @Command(description = {
        "Add an operator. The address counts as confirmed; no email is sent.",
        "If the address is already registered: promote that account, reset its password and end its sessions."
    })
    void add(
            @Parameters(paramLabel = "ADDRESS") EmailAddress email,
            @Option(names = "--viewer", defaultValue = "false",
                            description = "Give read-only access instead.") boolean viewer)
            throws IOException {
        String password = askForPassword();
        change(
                staff -> staff.add(email, viewer ? Role.VIEWER : Role.OPERATOR, password),
                email.value() + " is now " + (viewer ? "a viewer" : "an operator"));
    }

    @Command(description = {
        "Demote an operator or viewer to a member. Their sessions end and their bookings are kept.",
        "Unset BOOKPOST_ADMIN_EMAIL if it names them, or the next start undoes this."
    })
    void remove(@Parameters(paramLabel = "ADDRESS") EmailAddress email) throws IOException {
        change(staff -> staff.remove(email), email.value() + " is now a regular member");
    }

    @Command(description = "Set a new password and end all sessions.")
    void password(@Parameters(paramLabel = "ADDRESS") EmailAddress email) throws IOException {
        String password = askForPassword();
        change(staff -> staff.changePassword(email, password), email.value() + " has a new password");
    }

    private void change(Consumer<Staff> work, String done) throws IOException {
        try (HikariDataSource pool = settings.openAsOwner()) {
            settings.migrateWithAccounts(); // the first operator comes before the first start
            work.accept(new Staff(settings.database(pool).transactions(() -> {}), new Argon2Passwords()));
            System.out.println(done + ".");
        }
    }

    /** From the terminal without showing it, else from the first line of the input. */
    private static String askForPassword() throws IOException {
        Console console = System.console();
        if (console != null) {
            return String.valueOf(Objects.requireNonNullElse(console.readPassword("New password: "), new char[0]));
        }
        return Objects.requireNonNullElse(new BufferedReader(new InputStreamReader(System.in)).readLine(), "");
    }
}
