package dev.bookpost.http.studio.pages.settings;

import dev.bookpost.application.studio.classmove.EditWarnings;
import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.application.studio.resource.Resources;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.ResourceDays;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives a settings form back unsaved, with its warnings, until staff have accepted exactly those. */
@NullMarked
public record SaveWarnings(Form form) {
    private static final String FIELD = "accepted";

    void check(Studio present, StudioForm edited) {

        require(warnings().of(resources().preview(present, edited)));
    }

    /** A resource that is being added has no id. */
    void check(Resource present, ResourceForm edited) {
        Resource after = present.id() == null
                ? resources().previewNew(present.studio(), form.key(), edited)
                : resources().preview(present, edited);
        Texts texts = form.page().texts();
        List<String> warnings = new ArrayList<>(
                present.id() == null
                        ? warnings().ofNew(present, after, texts)
                        : warnings().of(present, after, texts));
        if (!warnings.isEmpty() && new ResourceDays(form.page(), after).hasNoSession()) {
            warnings.addFirst("settings.days.empty"); // This is the likely cause of the others.
        }
        require(warnings);
    }

    private void require(List<String> warnings) {
        String all = String.join(",", warnings);
        new Faults()
                .unless(warnings.isEmpty() || form.typed(FIELD).equals(all), FIELD, all)
                .refuse();
    }

    /** Returns the value that accepts the warnings of a form that was given back, or an empty string. */
    public String value() {
        return form.faults().getOrDefault(FIELD, "");
    }

    public List<String> texts() {
        return Stream.of(value().split(",(?! )"))
                .map(form.page().texts()::fault)
                .toList();
    }

    private EditWarnings warnings() {
        return form.page().useCases().editWarnings();
    }

    private Resources resources() {
        return form.page().useCases().resources();
    }
}
