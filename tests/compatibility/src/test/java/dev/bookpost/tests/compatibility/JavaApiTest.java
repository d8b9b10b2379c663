package dev.bookpost.tests.compatibility;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code that calls or implements the released Java API must still compile and link. */
public class JavaApiTest {

    private static final JavaClasses LISTED = new ClassFileImporter()
            .importClasses(ApiTypes.load()
                    .<Class<?>>flatMap(type -> Stream.of(type.getNestMembers()))
                    .toList());
    private static final JavaApi API = new JavaApi(LISTED.stream().map(JavaClass::reflect));

    private static final ArchCondition<JavaClass> MENTION_ONLY_LISTED_TYPES =
            new ArchCondition<>("mention only listed types") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    typesInSignatures(type)
                            .filter(used -> used.getName().startsWith("dev.bookpost.") && !isApi(used))
                            .distinct()
                            .forEach(
                                    used -> events.add(violated(type, type.getName() + " mentions " + used.getName())));
                }
            };

    /** Breaks the rules below. */
    public abstract static class Offender implements Supplier<Transactions> {
        protected abstract List<Transaction> hidden();
    }

    @Test
    void every_listed_type_is_public() {
        assertThat(ApiTypes.NAMES).map(LISTED::get).allMatch(JavaApiTest::isApi);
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
    void no_listed_signature_mentions_an_unlisted_type() {
        classes()
                .that(describe("are API", JavaApiTest::isApi))
                .should(MENTION_ONLY_LISTED_TYPES)
                .check(LISTED);
    }

    @Test
    void an_offender_is_reported() {
        String name = "tests.compatibility.JavaApiTest$Offender";

        assertThat(classes()
                        .should(MENTION_ONLY_LISTED_TYPES)
                        .evaluate(new ClassFileImporter().importClasses(Offender.class))
                        .getFailureReport()
                        .getDetails())
                .containsExactlyInAnyOrder(
                        Offender.class.getName() + " mentions " + Transactions.class.getName(),
                        Offender.class.getName() + " mentions " + Transaction.class.getName());
        assertThat(new JavaApi(Stream.of(Offender.class)).newAbstractMethods(Set.of(name + " extensible")))
                .singleElement()
                .asString()
                .startsWith(name + " protected hidden()");
    }

    private static boolean isApi(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(JavaApiTest::isApi).orElseGet(() -> ApiTypes.includes(type.getName()));
    }

    private static Stream<JavaClass> typesInSignatures(JavaClass type) {
        List<JavaMember> members = type.getMembers().stream()
                .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC)
                        || member.getModifiers().contains(JavaModifier.PROTECTED))
                .toList();
        Stream<JavaClass> supertypes = Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
                .flatMap(parent -> parent.getAllInvolvedRawTypes().stream());
        Stream<JavaClass> exceptions = type.getCodeUnits().stream()
                .filter(members::contains)
                .flatMap(method -> method.getExceptionTypes().stream());
        Stream<JavaClass> declared = members.stream().flatMap(member -> member.getAllInvolvedRawTypes().stream());
        return Stream.concat(supertypes, Stream.concat(declared, exceptions));
    }
}
