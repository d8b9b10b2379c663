package dev.bookpost.smtp.outbox.mime;

import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a header's addresses, which may include groups such as {@code team: ann@example.com, bo@example.com;}. */
@NullMarked
public final class AddressGroups {

    private AddressGroups() {}

    /**
     * Replaces each group with its members. The common {@code undisclosed-recipients:;} has none.
     *
     * @param field what an error calls the addresses
     */
    public static List<String> expand(String field, Address @Nullable [] addresses) throws MessagingException {
        List<String> expanded = new ArrayList<>();
        for (Address address : addresses == null ? new Address[0] : addresses) {
            if (!(address instanceof InternetAddress internet)) {
                throw new IllegalArgumentException(field + " must be an email address");
            }
            if (internet.isGroup()) {
                expanded.addAll(expand(field, internet.getGroup(true)));
            } else {
                expanded.add(internet.getAddress());
            }
        }
        return expanded;
    }
}
