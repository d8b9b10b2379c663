package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.SqlCauses;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SqlCausesTest {

    @Test
    void a_cycle_of_causes_ends() {
        SQLException denied = new SQLException("denied");
        RuntimeException wrapper = new IllegalStateException(denied);
        denied.initCause(wrapper);

        assertThat(SqlCauses.of(wrapper).limit(1000)).hasSizeLessThan(1000).containsOnly(denied);
    }
}
