package dev.bookpost.bootstrap;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Finds the emails that may have been delivered without a record. No index has them, so it reads the list page by page. */
@NullMarked
final class UncertainEmails {

    private static final int BATCH = 500;

    private UncertainEmails() {}

    /** Returns the first uncertain emails of a list. The page's cursor only tells that there are more. */
    static Page<TrackedMail> among(Function<Page.Request, Page<TrackedMail>> list, Page.Request request) {
        List<TrackedMail> found = new ArrayList<>();
        String cursor = request.after();
        do {
            Page<TrackedMail> batch = list.apply(new Page.Request(cursor, BATCH));
            batch.items().stream().filter(TrackedMail::uncertain).forEach(found::add);
            cursor = batch.next();
        } while (cursor != null && found.size() <= request.limit());
        return Page.of(found, request, email -> email.id().toString());
    }
}
