package dev.bookpost.http.studio.pages.settings;

import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.application.studio.resource.StudioForm;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.SavedValues;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The saved values of the studio's and a resource's settings: every component of their form, so that a new one cannot be forgotten.
 * Closures are left out, because the form only adds or removes one.
 */
@NullMarked
record SavedSettings(Form shown, SavedValues values) {
    static SavedValues of(Page page, StudioForm studio) {
        return of(Form.showing(page, studio), StudioForm.class);
    }

    static SavedValues of(Page page, ResourceForm resource) {
        return of(SettingsPages.showing(page, resource), ResourceForm.class);
    }

    private static SavedValues of(Form shown, Class<? extends Record> type) {
        SavedSettings settings = new SavedSettings(shown, new SavedValues(shown.page(), "settings"));
        Stream.of(type.getRecordComponents())
                .filter(field -> !field.getName().equals("closures"))
                .forEach(settings::add);
        return settings.values();
    }

    private void add(RecordComponent field) {
        Page page = shown.page();
        String name = field.getName();
        if (name.equals("hours")) {
            OpeningHours.DAYS.forEach(day -> addText("hours." + day, label("hours." + day)));
        } else if (field.getType() == Map.class) {
            page.languages()
                    .forEach(language -> addText(
                            name + "." + language.getLanguage(),
                            page.text(
                                    "setting.in",
                                    label(name),
                                    language.getDisplayLanguage(page.texts().locale()))));
        } else if (field.getType() == Boolean.class) {
            values.checkbox(name, label(name), shown.typed(name).equals("true"));
        } else if (name.equals("approval")) {
            values.choice(name, label(name), shown.all(name), label("approval." + shown.typed(name)));
        } else {
            addText(name, label(name));
        }
    }

    private void addText(String name, String label) {
        values.field(name, label, String.join(", ", shown.all(name)));
    }

    private String label(String name) {
        return shown.page().text("setting." + (name.equals("names") ? "name" : name));
    }
}
