package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.operations.HandOvers;
import dev.bookpost.domain.outbox.origins.Origin;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code bookpost outbox hand-over}, and what it does with them. */
@NullMarked
final class HandOverOptions {

    @Option(names = "--from", paramLabel = "ID", description = "The origin whose emails wait, if there are several.")
    @Nullable
    String from;

    @Option(names = "--to", paramLabel = "ID", description = "The running sender that gets them, if there are several.")
    @Nullable
    String to;

    @Mixin
    Confirmation confirmation;

    /** Prints what it is about to do, asks, and returns the result. */
    String run(HandOvers handOvers) {
        Optional<HandOvers.Choice> found = handOvers.choose(from, to, Origin.UNMARKED);
        if (found.isEmpty()) {
            return from == null
                    ? "No emails are waiting for another origin."
                    : "No emails are waiting for the origin " + from + ".";
        }
        HandOvers.Choice choice = found.get();
        System.out.printf(
                "from  %s%nto    %s%n", choice.from().description(), choice.to().description());
        choice.risk().ifPresent(risk -> System.out.println(risk.warning()));
        return confirmation.isGiven("Hand over", choice.from().emails())
                ? "%,d emails were handed over.".formatted(handOvers.apply(choice))
                : "%,d emails would be handed over.".formatted(choice.from().emails());
    }
}
