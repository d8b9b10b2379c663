package dev.bookpost.persistence.outbox.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowIdsTest {

    @Test
    void ids_ascend_even_within_one_millisecond() {
        List<UUID> ids = Stream.generate(RowIds::next).limit(10_000).toList();

        assertThat(ids).allMatch(RowIds::mayExist);
        assertThat(ids.stream().map(UUID::toString).toList()).isSorted().doesNotHaveDuplicates();
    }
}
