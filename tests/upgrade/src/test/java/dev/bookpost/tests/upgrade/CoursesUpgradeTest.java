package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Versions 0.11 and 0.12 store no course, and the latter infers it. */
@Tag("slow")
class CoursesUpgradeTest {
    @ParameterizedTest
    @EnumSource(names = {"FORMAT_11", "FORMAT_12"})
    void its_course_is_still_one_and_no_other_class_is(ReleasedDatabase release) throws IOException {
        try (ServiceHost studio = ServiceHost.start(release.loadUnshifted().url(), release, settings -> {})) {
            assertThat(studio.service().operator().get("/api/resources").json().path("items"))
                    .filteredOn(resource -> resource.path("course").asBoolean())
                    .extracting(resource -> resource.path("name").asText())
                    .containsExactly("Course");
        }
    }
}
