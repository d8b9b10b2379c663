package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Localized;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;

/** Builds resources for the tests of rules. */
public final class TestResources {

    private TestResources() {}

    /** Returns one with no name, approval, teacher or room, in a studio in UTC. */
    public static Resource of(int capacity, TimeRules rules) {
        Localized none = Localized.NONE;
        Studio studio = new Studio(none, none, none, "", null, ZoneOffset.UTC, List.of(), Studio.Brand.USUAL);
        return new Resource(
                new UUID(0, 0),
                studio,
                none,
                none,
                none,
                none,
                capacity,
                0,
                Resource.Approval.AUTOMATIC,
                Duration.ZERO,
                Duration.ZERO,
                false,
                0,
                rules,
                Requirements.NONE);
    }
}
