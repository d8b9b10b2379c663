package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.Scripts;
import dev.bookpost.tests.booking.ClockFixture;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The upgrade marks the classes that version 0.12 infers to be courses, except those with only one day. */
class CourseMigrationTest extends ClockFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'lastDay': '2027-03-16'                                                             | true
            'lastDay': '2027-05-25'                                                             | true
            'lastDay': '2027-06-01'                                                             | false
            'lastDay': '2027-06-01', 'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]   | true
            'lastDay': '2027-06-08'                                                             | false
            'lastDay': '2027-06-01', 'firstDay': '2027-03-10'                                   | true
            'lastDay': '2027-03-16', 'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]   | false
            'lastDay': '2027-03-15'                                                             | false
            'lastDay': '2027-03-09', 'hours': {'tue': '10:00-11:00, 18:00-19:00'}               | false
            'lastDay': '2027-03-14', 'hours': {'tue': '10:00-11:00, 18:00-19:00'}               | false
            'lastDay': '2027-03-11', 'hours': {'tue': '18:00-19:00', 'thu': '10:00-11:00'}      | true
            'hours': {'tue': '23:00-24:00'}                                                     | true
            'hours': {'tue': '23:30-00:30'}                                                     | true
            'hours': {'tue': '23:30-24:00', 'wed': '00:00-00:30'}                               | true
            'hours': {'tue': '18:00-18:30'}                                                     | false
            'hours': {}                                                                         | false
            'hours': null                                                                       | false
            'lastDay': '9999-12-31'                                                             | false
            'lastDay': null                                                                     | false
            'firstDay': null                                                                    | false
            'capacity': 1                                                                       | false
            'lengths': [30, 60]                                                                 | false
            'archived': true                                                                    | false
            """)
    void a_class_on_six_tuesdays_with_these_changes(String fields, boolean isCourse) {
        assertThat(isMarked(fields)).isEqualTo(isCourse);
    }

    @Test
    void a_holiday_of_the_studio_is_no_date() {
        OWNER.send("PATCH", "/api/studio", "{'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]}")
                .expect(200);
        assertThat(isMarked("'lastDay': '2027-06-01'")).isTrue();
    }

    private static boolean isMarked(String fields) {
        UUID id = STUDIO.resource("""
                'capacity': 2, 'lengths': [60], 'hours': {'tue': '18:00-19:00'}, 'firstDay': '2027-03-09', 'lastDay': '2027-04-13'""");
        edit(id, fields);
        String script = Scripts.read("db/bookpost/V19__courses.sql");
        STUDIO.db.connection(connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(script.substring(script.indexOf("with class")));
            }
        });
        return Boolean.parseBoolean(
                STUDIO.column("select course from resource where id = ?", id).getFirst());
    }
}
