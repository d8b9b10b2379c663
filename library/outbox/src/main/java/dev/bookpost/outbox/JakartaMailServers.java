package dev.bookpost.outbox;

import dev.bookpost.smtp.outbox.client.ClientSettings;
import org.jspecify.annotations.NullMarked;

/** Lets the starter give a {@link MailServer} the rest of an application's Jakarta Mail settings. It is not API. */
@NullMarked
public final class JakartaMailServers {

    private JakartaMailServers() {}

    /** Returns a copy of the server that connects and signs in with these settings. */
    public static MailServer with(MailServer server, ClientSettings client) {
        return server.withClient(client);
    }
}
