package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the page of a request says while it is held, and after it has expired. */
class RequestWordingTest extends ClockFixture {
    private final String page =
            "/bookings/" + book(ann, STUDIO.resource("'capacity': 9, 'approval': 'manual', 'holdTime': 'PT1H'"), 40);

    @Test
    void an_expired_request_is_not_called_booked() {
        CLOCK.now = TestStudio.at(12);
        STUDIO.db.execute("update booking set status = 'FAILED', failure = 'HOLD_EXPIRED', hold_until = null");

        assertThat(ann.page(page)).contains("<dt>Requested</dt>").doesNotContain("<dt>Booked</dt>");
    }

    @Test
    void in_korean_a_request_holds_one_seat_and_not_the_whole_class() {
        assertThat(ann.page(page + "?language=ko")).contains("자리를 맡아 둘게요").doesNotContain("다른 분은");
        assertThat(ann.page("/nowhere?language=ko")).contains("홈으로");
    }
}
