package dev.bookpost.tests.upgrade;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.Email;

/** A process that runs on released data. A path is below that of its console, such as {@code /mails}. */
@NullMarked
interface ReleasedHost extends AutoCloseable {
    String page(String path);

    /** Takes an encoded form. */
    String post(String path, String form);

    List<Email> sent();

    List<String> alerts();

    @Override
    void close();
}
