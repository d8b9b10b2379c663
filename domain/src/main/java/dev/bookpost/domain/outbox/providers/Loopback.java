package dev.bookpost.domain.outbox.providers;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decides whether traffic to a host stays on this machine, and may therefore go unencrypted. */
@NullMarked
public final class Loopback {

    private static final String IPV4 = "127(\\.(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)){1,3}";
    private static final String IPV6 = "(::|(0{1,4}:){7})0{0,3}1";
    private static final Pattern HOST =
            Pattern.compile("localhost|" + IPV4 + "|" + IPV6 + "|\\[" + IPV6 + "]", Pattern.CASE_INSENSITIVE);

    private Loopback() {}

    /**
     * Returns whether the host is {@code localhost}, an address in 127.0.0.0/8, or {@code ::1} with or without brackets.
     * Names are not resolved, because DNS could give another answer when the connection is made.
     */
    public static boolean matches(String host) {
        return HOST.matcher(host).matches();
    }
}
