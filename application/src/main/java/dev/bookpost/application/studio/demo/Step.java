package dev.bookpost.application.studio.demo;

import java.util.List;
import java.util.stream.Stream;

/** The four steps of the tour, followed by the test inbox's five failures. */
public enum Step {
    BOOK,
    OUTAGE,
    RECOVERY,
    TAKEN,
    REFUSES_THREE,
    REFUSES_ADDRESS,
    SILENT,
    WRONG_PASSWORD,
    AWAY;

    public static List<Step> tour() {
        return Stream.of(values()).filter(step -> !step.isFailure()).toList();
    }

    public static List<Step> failures() {
        return Stream.of(values()).filter(Step::isFailure).toList();
    }

    public boolean isFailure() {
        return compareTo(TAKEN) > 0;
    }
}
