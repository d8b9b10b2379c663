package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository.WaitlistRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Shows a waitlist request to the owner of the address, who can decline it or change its note. Someone else may have signed up with
 * the address, so the request takes effect only after the owner has reviewed and submitted it.
 */
@NullMarked
public record RequestedWaitlist(Page page, WaitlistRequest request) {
    /** Names the class and time. It reads the database. */
    public String text() {
        Resource resource = page.useCases().resources().get(request.resourceId());
        return page.join(
                page.text(resource.name()),
                page.times(resource.rules().zone()).dayAndClock(request.slot().start()));
    }

    /** Identifies the request in the form, because it can be replaced while the page is open. */
    public String key() {
        return request.resourceId() + "/" + request.slot().start() + "/"
                + request.slot().end();
    }

    public boolean isSelected(Form form) {
        return !form.has("offered") || form.typed("waitlist").equals(key());
    }

    /** Returns the form for the note's field: as it was sent, or else with the stored note. */
    public Form withNote(Form form) {
        return form.has("offered") ? form : new Form(page, Map.of("note", List.of(request.note())), null);
    }

    /** Whether the page showed a request, and the member cleared its checkbox. */
    public boolean isDeclinedIn(Form form) {
        return form.has("offered") && form.typed("waitlist").isEmpty();
    }

    /** Returns the request with the form's note, if the page showed this very request and the member accepted it. */
    public Optional<WaitlistRequest> acceptedIn(Form form) {
        return form.typed("waitlist").equals(key())
                ? Optional.of(new WaitlistRequest(request.resourceId(), request.slot(), form.typed("note")))
                : Optional.empty();
    }
}
