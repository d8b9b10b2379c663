package dev.bookpost.tests.booking;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.stream.Stream;

/** Lets a browser test use the real clock at any hour. */
public final class Daytime {
    private Daytime() {}

    /** Returns the present time in a place where the next six hours are still today. */
    public static ZonedDateTime now() {
        return Stream.of("Asia/Seoul", "Asia/Dubai", "Europe/London", "America/Chicago")
                .map(zone -> ZonedDateTime.now(ZoneId.of(zone)))
                .filter(time -> time.getHour() >= 5 && time.getHour() <= 17)
                .findFirst()
                .orElseThrow();
    }
}
