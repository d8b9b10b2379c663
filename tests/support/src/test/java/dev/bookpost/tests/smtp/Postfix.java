package dev.bookpost.tests.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.network.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A private Postfix on loopback that cannot send anything on. Starting it needs root. */
public final class Postfix implements AutoCloseable {

    private static final String SETTINGS = """
            compatibility_level = 3.6
            queue_directory = %1$s/queue
            data_directory = %1$s/data
            maillog_file = %1$s/log
            maillog_file_prefixes = %1$s
            myhostname = mx.hangang.example
            mydestination =
            mynetworks = 127.0.0.0/8
            inet_interfaces = 127.0.0.1
            inet_protocols = ipv4
            smtpd_peername_lookup = no
            alias_maps =
            default_transport = error:5.1.1 no such user
            virtual_mailbox_domains = hangang.example
            virtual_mailbox_base = %1$s/mail
            virtual_mailbox_maps = inline:{studio@hangang.example=studio/}
            virtual_uid_maps = static:65534
            virtual_gid_maps = static:65534
            smtpd_reject_unlisted_recipient = no
            smtpd_reject_unlisted_sender = yes
            smtpd_recipient_restrictions = check_recipient_access inline:{ {gone@mail.example = 550 5.1.1 Gone} }
            smtpd_recipient_limit = 3
            smtpd_tls_security_level = may
            smtpd_tls_chain_files = %1$s/key.pem, %1$s/certificate.pem
            """;
    private static final String SERVICES = """
            127.0.0.1:%d inet n - n - - smtpd
            cleanup unix n - n - 0 cleanup
            qmgr unix n - n 300 1 qmgr
            rewrite unix - - n - - trivial-rewrite
            bounce unix - - n - 0 bounce
            defer unix - - n - 0 bounce
            trace unix - - n - 0 bounce
            proxymap unix - - n - - proxymap
            error unix - - n - - error
            virtual unix - n n - - virtual
            tlsmgr unix - - n 1000? 1 tlsmgr
            anvil unix - - n - 1 anvil
            postlog unix-dgram n - n - 1 postlogd
            """;

    public final int port = Ports.next();
    private final Path folder;
    private boolean isStopped;

    /** Takes further lines for main.cf. */
    public Postfix(Path folder, String... settings) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("main.cf"), SETTINGS.formatted(folder) + String.join("\n", settings) + "\n");
        Files.writeString(folder.resolve("master.cf"), SERVICES.formatted(port));
        run("chmod 755 . && mkdir queue data mail && chown postfix data && chown 65534 mail");
        run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout key.pem -out certificate.pem");
        run("/usr/sbin/postfix -c \"$PWD\" start");
    }

    private void run(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .start();
        assertThat(process.onExit().join().exitValue())
                .as("%s (needs root and the postfix package)", command)
                .isZero();
    }

    /** Restarts with further lines for main.cf. */
    public void restartWith(String... settings) throws IOException {
        run("/usr/sbin/postfix -c \"$PWD\" stop");
        Files.write(folder.resolve("main.cf"), List.of(settings), StandardOpenOption.APPEND);
        run("/usr/sbin/postfix -c \"$PWD\" start");
    }

    String log() {
        return contentOf(folder.resolve("log").toFile());
    }

    /** Returns the files in the sender's mailbox. */
    List<File> bounces() {
        return mailbox("studio");
    }

    public List<File> mailbox(String name) {
        File[] files = folder.resolve("mail/" + name + "/new").toFile().listFiles();
        return files == null ? List.of() : List.of(files);
    }

    @Override
    public synchronized void close() throws IOException {
        if (!isStopped) {
            isStopped = true;
            run("/usr/sbin/postfix -c \"$PWD\" stop");
        }
    }
}
