package dev.bookpost.db;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The operating system account that runs PostgreSQL, which refuses to run as root.
 *
 * @param commandPrefix switches to the account; it is empty unless this process runs as root
 * @param isOtherUser whether the account lacks access to the files of this process
 */
@NullMarked
record PostgresAccount(List<String> commandPrefix, boolean isOtherUser) {

    private static final int ROOT = 0;
    private static final int NOBODY = 65_534;

    /**
     * Chooses the account for a data directory. Root uses the directory's owner. If root owns it, PostgreSQL runs in a
     * user namespace; where those are forbidden, as in most containers, the directory is given to {@code nobody}.
     */
    static PostgresAccount prepare(Path data) throws IOException {
        if (currentUid() != ROOT) {
            return new PostgresAccount(List.of(), false);
        }
        int owner = (int) Files.getAttribute(data, "unix:uid");
        if (owner != ROOT) {
            return switchTo(owner, (int) Files.getAttribute(data, "unix:gid"));
        }
        PostgresAccount namespace = new PostgresAccount(List.of("unshare", "-U"), false);
        if (namespace.isUsable()) {
            return namespace;
        }
        PostgresAccount nobody = switchTo(NOBODY, NOBODY);
        // The directory itself comes last, so the next start completes an interrupted change.
        for (Path file : PostgresBinaries.filesIn(data).reversed()) {
            Files.setAttribute(file, "unix:gid", NOBODY, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:uid", NOBODY, LinkOption.NOFOLLOW_LINKS);
        }
        return nobody;
    }

    static int currentUid() {
        return (int) new UnixSystem().getUid();
    }

    private static PostgresAccount switchTo(int uid, int gid) throws IOException {
        var account =
                new PostgresAccount(List.of("setpriv", "--reuid=" + uid, "--regid=" + gid, "--clear-groups"), true);
        if (!account.isUsable()) {
            throw new IOException("PostgreSQL cannot run as root, and setpriv could not switch to another user. "
                    + "Run Bookpost as an ordinary user.");
        }
        return account;
    }

    ProcessBuilder command(String program, String... arguments) {
        List<String> command = new ArrayList<>(commandPrefix);
        command.add(program);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    private boolean isUsable() {
        try {
            return command("true")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }
}
