package dev.bookpost.tests.bounces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A private Dovecot on loopback with one mailbox, whose password is "secret". Starting it needs root. */
public final class Dovecot implements AutoCloseable {

    private static final String CONFIG = """
            base_dir = %1$s/run
            state_dir = %1$s/state
            log_path = %1$s/log
            protocols = imap
            listen = 127.0.0.1
            ssl = no
            disable_plaintext_auth = no
            mail_location = maildir:%1$s/mail
            passdb {
              driver = static
              args = password=secret
            }
            userdb {
              driver = static
              args = uid=65534 gid=65534 home=%1$s/mail
            }
            service imap-login {
              inet_listener imap {
                port = %2$d
              }
            }
            """;

    private final Path folder;
    public final int port = Ports.next();
    private int messages;

    public Dovecot(Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("dovecot.conf"), CONFIG.formatted(folder, port));
        run("chmod 755 . && mkdir -p mail/new mail/cur mail/tmp && chown -R 65534 mail");
        run("/usr/sbin/dovecot -c dovecot.conf");
    }

    /** Takes the permissions of the message's file, so that a test can make it unreadable. */
    void deliver(String message, String permissions) throws IOException {
        String name = String.valueOf(1_000 + messages++);
        Path file = Files.writeString(folder.resolve("mail/tmp/" + name), message);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        Files.move(file, folder.resolve("mail/new/" + name));
    }

    private void run(String command) throws IOException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.onExit().join().exitValue())
                .as("%s (needs root and the dovecot-imapd package): %s", command, Files.readString(output, UTF_8))
                .isZero();
    }

    @Override
    public void close() throws IOException {
        run("/usr/sbin/dovecot -c dovecot.conf stop");
    }
}
