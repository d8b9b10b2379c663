package dev.bookpost.outbox;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Adds advice to the error for a missing mail library. If an application declares one of our dependencies in test scope,
 * Maven leaves it out at run time, so the tests pass and production fails.
 */
@NullMarked
final class MissingDependencies {

    private static final Map<String, String> ARTIFACTS_BY_PACKAGE = Map.of(
            "org/simplejavamail/", "org.simplejavamail:simple-java-mail",
            "org/eclipse/angus/mail/", "org.eclipse.angus:angus-mail",
            "jakarta/mail/", "jakarta.mail:jakarta.mail-api",
            "jakarta/activation/", "jakarta.activation:jakarta.activation-api");

    private MissingDependencies() {}

    static <T> T explaining(Supplier<T> work) {
        try {
            return work.get();
        } catch (NoClassDefFoundError e) {
            throw ARTIFACTS_BY_PACKAGE.entrySet().stream()
                    .filter(known -> String.valueOf(e.getMessage()).startsWith(known.getKey()))
                    .findAny()
                    .map(known -> withAdvice(e, known.getValue()))
                    .orElse(e);
        }
    }

    private static NoClassDefFoundError withAdvice(NoClassDefFoundError error, String artifact) {
        NoClassDefFoundError explained =
                new NoClassDefFoundError("The outbox needs " + artifact + " at run time, but " + error.getMessage()
                        + " is missing. If your build declares it in test scope or excludes it, remove that scope or exclusion."
                        + " On the module path, add --add-modules ALL-MODULE-PATH.");
        explained.addSuppressed(error); // not the cause, because Spring and many logs report only the innermost one
        return explained;
    }
}
