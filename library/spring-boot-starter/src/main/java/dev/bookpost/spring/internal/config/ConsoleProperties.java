package dev.bookpost.spring.internal.config;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * The {@code bookpost.outbox.console} properties. An empty password or role counts as absent.
 *
 * @param path Path of the console, below the context path.
 * @param user User name for the console's password.
 * @param password Password for the console, of at least 16 characters. It is checked with HTTP Basic, before Spring
 *     Security.
 * @param role Spring Security role whose users may open the console, instead of a password.
 * @param authority Spring Security authority whose users may open the console. Unlike a role, it gets no prefix.
 * @param readOnly Whether the console refuses every change.
 * @param showContents Whether the console shows queued, kept and captured contents, and sends copies to other addresses.
 *     These can hold codes and reset links.
 * @param timeZone Time zone in which the console shows times. Defaults to the JVM's.
 */
@ConfigurationProperties(ConsoleProperties.PREFIX)
@NullMarked
public record ConsoleProperties(
        @DefaultValue("/outbox") String path,
        @DefaultValue("operator") String user,
        @DefaultValue("") String password,
        @DefaultValue("") String role,
        @DefaultValue("") String authority,
        boolean readOnly,
        boolean showContents,
        @Nullable ZoneId timeZone) {

    static final String PREFIX = "bookpost.outbox.console";
    private static final int MIN_PASSWORD_LENGTH = 16;

    public static ConsoleProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, ConsoleProperties.class);
    }

    /** Whether the application signs operators in, who then need the role or the authority. */
    public boolean usesApplicationLogin() {
        return !(role + authority).isBlank();
    }

    /** Returns the name of the property that says who gets in. */
    public String accessProperty() {
        if (!authority.isBlank()) {
            return PREFIX + ".authority";
        }
        return PREFIX + (usesApplicationLogin() ? ".role" : ".password");
    }

    private void requireOneGrant() {
        if (!role.isBlank() && !authority.isBlank()) {
            throw new OutboxSetupException(
                    "The console has both a role and an authority.",
                    "Remove either " + PREFIX + ".role or " + PREFIX + ".authority.");
        }
        if (role.contains("*") || (role + authority).contains(",")) {
            throw new OutboxSetupException(
                    accessProperty() + " is invalid.", "Name exactly one role or authority, such as ADMIN.");
        }
    }

    /** Throws unless exactly one way to sign in is set, and can work. */
    public void requireProtection(boolean hasSpringSecurity) {
        String setPassword = "Set " + PREFIX + ".password to at least " + MIN_PASSWORD_LENGTH + " characters";
        if (usesApplicationLogin() && !password.isBlank()) {
            throw new OutboxSetupException(
                    "The console has both a password and a role.",
                    "Remove either " + PREFIX + ".password or " + accessProperty() + ".");
        }
        // Spring Boot keeps a placeholder that it cannot resolve, which would make its name the password.
        if ((password + role + authority).matches("(?s).*\\$\\{.+}.*")) {
            throw new OutboxSetupException(
                    accessProperty() + " contains an unresolved ${...} placeholder.",
                    "Set the variable that it refers to.");
        }
        if (!usesApplicationLogin() && password.strip().length() < MIN_PASSWORD_LENGTH) {
            throw new OutboxSetupException(
                    password.isBlank()
                            ? "The console has no password or role."
                            : "The console's password is too short.",
                    setPassword + ". With Spring Security, you can set " + PREFIX + ".role instead.");
        }
        requireOneGrant();
        if (usesApplicationLogin() && !hasSpringSecurity) {
            throw new OutboxSetupException(
                    accessProperty() + " needs Spring Security, which is not active.",
                    setPassword + " instead, or add spring-boot-starter-security.");
        }
    }

    public OutboxConsole consoleOf(JdbcMailOutbox outbox) {
        OutboxConsole.Builder builder = OutboxConsole.builder(outbox)
                .namingSpringProperties()
                .readOnly(readOnly)
                .showContents(showContents);
        Optional.ofNullable(timeZone).ifPresent(builder::timeZone);
        OutboxProperties.set("console.path", () -> builder.path(path));
        if (usesApplicationLogin()) {
            builder.behindOwnLogin();
        } else {
            OutboxProperties.set("console.user", () -> builder.password(user, password));
        }
        return builder.build();
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return PREFIX;
    }
}
