package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.text.Texts;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Notes the edits to a resource that matter to those who have booked it. */
@NullMarked
public final class ChangedDetails {
    private ChangedDetails() {}

    /** Returns whether calendars need an update. For a new place or teacher, staff are also offered an email. */
    public static boolean record(Transaction tx, Resource before, Resource after, Instant now) {
        boolean newsworthy = !news(before).equals(news(after));
        if (!newsworthy && before.name().equals(after.name())) {
            return false;
        }
        ScheduleRepository.of(tx).ifPresent(stored -> {
            stored.revise(after.id());
            if (newsworthy) {
                stored.setUnannounced(after.id(), now);
            }
        });
        return true;
    }

    private static List<Object> news(Resource resource) {
        return List.of(
                Texts.LANGUAGES.stream().map(resource::place).toList(),
                resource.requirements().teacher());
    }
}
