package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.smtp.outbox.Relay;
import dev.bookpost.tests.architecture.ProductionClasses;
import dev.bookpost.tests.compatibility.internal.Hidden;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code that calls or implements the released Java API must still compile and link. */
public class JavaApiTest {

    private static final JavaApi API = new JavaApi(ProductionClasses.ALL.stream()
            .filter(type -> !ProductionClasses.isGenerated(type))
            .map(JavaClass::reflect));

    /** Breaks the rules below. */
    public abstract static class Offender implements Supplier<Hidden> {
        protected abstract List<Hidden> hidden();
    }

    /** Has only marked members. */
    public abstract static class Marked {
        @Internal
        public Marked(Hidden hidden) {}

        @Internal
        public abstract Hidden hidden();
    }

    @Test
    void released_signatures_still_exist() throws IOException {
        Released.assertKept("java-api.txt", API.entries());
    }

    @Test
    void released_types_have_no_new_abstract_methods() throws IOException {
        assertThat(API.newAbstractMethods(Set.copyOf(Released.lines("java-api.txt"))))
                .as("new methods that need a default")
                .isEmpty();
    }

    @Test
    void no_signature_exposes_an_internal_type() {
        assertThat(API.exposedInternals()).isEmpty();
    }

    @Test
    void internal_types_are_not_api() {
        assertThat(new JavaApi(Stream.of(Hidden.class)).entries()).isEmpty();
    }

    @Test
    void marked_members_are_not_api_but_must_not_be_abstract() {
        JavaApi api = new JavaApi(Stream.of(Marked.class));
        String name = "tests.compatibility.JavaApiTest$Marked";

        assertThat(api.entries()).containsExactly(name + " class", name + " extensible");
        assertThat(api.exposedInternals()).isEmpty();
        assertThat(api.newAbstractMethods(Set.of(name + " extensible")))
                .containsExactly(name + " hidden(): tests.compatibility.internal.Hidden");
    }

    @Test
    void all_constants_of_an_enum_and_all_components_of_a_record_form_one_entry() {
        assertThat(new JavaApi(Stream.of(Relay.class, Relay.Security.class)).entries())
                .contains(
                        "smtp.outbox.Relay$Security constants [NONE, STARTTLS, TLS]",
                        "smtp.outbox.Relay components [host, port, security, user, password]");
    }

    @Test
    void an_offender_is_reported() {
        JavaApi api = new JavaApi(Stream.of(Offender.class));
        String name = "tests.compatibility.JavaApiTest$Offender";
        String method = name + " protected hidden(): List<tests.compatibility.internal.Hidden>";
        assertThat(api.exposedInternals())
                .containsExactly(method, name + " is function.Supplier<tests.compatibility.internal.Hidden>");
        assertThat(api.newAbstractMethods(Set.of(name + " extensible"))).containsExactly(method);
    }
}
