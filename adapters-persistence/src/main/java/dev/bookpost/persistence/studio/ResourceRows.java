package dev.bookpost.persistence.studio;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.persistence.generated.tables.records.ResourceRecord;
import dev.bookpost.persistence.generated.tables.records.StudioRecord;
import dev.bookpost.persistence.jdbc.ResultRow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Collects the resources of one query. Every row repeats the studio, which is parsed only once. */
@NullMarked
final class ResourceRows {
    private final List<Resource> resources = new ArrayList<>();

    void add(ResultRow row) {
        Studio studio = resources.isEmpty()
                ? JooqResourceRepository.toStudio(row.into(new StudioRecord()))
                : resources.getFirst().studio();
        resources.add(JooqResourceRepository.toResource(row.into(new ResourceRecord()), studio));
    }

    List<Resource> toList() {
        return List.copyOf(resources);
    }
}
