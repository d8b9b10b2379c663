package dev.bookpost.tests.apitoken;

import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Every operation in openapi.yaml, against each role of a token and against tokens that have ended. */
class TokenRolesTest extends StudioFixture {
    /** From the least that an operation can need to the most. No token has "session". */
    private static final List<String> LEVELS = List.of("anyone", "viewer", "front_desk", "operator", "session");

    private static final String TABLE = """
        anyone     confirmEmail requestPasswordReset resetPassword signIn signOut receiveWebhook
        anyone     getStudio listResources getResource listSlots getAvailability getTimetable
        viewer     listMembers getMember getMe listMyEmails exportMembers listPasses listCalls getMonthlyReport
        viewer     listBookings getBooking listBookingEmails exportBookings listWaitlist listEvents
        viewer     listEmails getOutboxStats getEmail previewEmail listSuppressions
        front_desk signUp updateMember inviteMember importMembers issuePass updatePass revokePass markAsTold
        front_desk createBooking rescheduleBooking cancelBooking approveBooking rejectBooking markAttendance excuseBooking
        front_desk joinWaitlist leaveWaitlist acceptOffer createSeries cancelFollowing setSubstitute cancelClass
        operator   eraseMember listStaff updateStudio createResource updateResource archiveResource
        operator   pauseOutbox resumeOutbox requeueEmails discardEmails discardQueuedEmails requeueEmail resendEmail discardEmail
        operator   liftSuppression
        session    updateMe eraseMe changeEmail changePassword resendConfirmation assignRole
        session    createToken listTokens revokeToken getNotifications setNotifications listFeeds createFeed revokeFeed
        """;

    @Test
    void each_operation_needs_the_role_in_its_row() {
        Map<String, String> needed = new HashMap<>();
        TABLE.lines()
                .map(line -> line.split(" +"))
                .forEach(row -> Stream.of(row).skip(1).forEach(id -> needed.put(id, row[0])));
        JsonNode paths = new JsonMapper()
                .valueToTree(new Yaml().load(Scripts.read("dev/bookpost/http/studio/api/openapi.yaml")))
                .get("paths");
        assertThat(needed).containsOnlyKeys(paths.findValuesAsText("operationId"));
        Map<String, Client> tokens = tokens();
        List<String> wrong = new ArrayList<>();

        paths.forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
            String id = operation.path("operationId").asText();
            if (operation.has("responses")) {
                tokens.forEach((role, token) -> {
                    Answer answer = token.send(
                            method.toUpperCase(Locale.ROOT), fill(path), operation.has("requestBody") ? body(id) : "");
                    if (!outcome(answer).equals(expected(needed.get(id), role))) {
                        wrong.add(id + " as " + role + ": " + answer.status());
                    }
                });
            }
        }));

        assertThat(wrong).isEmpty();
    }

    private static Map<String, Client> tokens() {
        Person owner = STUDIO.person("Site", Role.OPERATOR);
        Map<String, Client> tokens = new LinkedHashMap<>();
        tokens.put("revoked", STUDIO.apiToken(owner, "'role': 'operator'"));
        values(OWNER, "/api/tokens", "id")
                .forEach(id -> OWNER.send("DELETE", "/api/tokens/" + id, "").expect(204));
        LEVELS.subList(1, 4).forEach(role -> tokens.put(role, STUDIO.apiToken(owner, "'role': '" + role + "'")));
        tokens.put("expired", STUDIO.apiToken(owner, "'role': 'operator', 'expiresAt': '" + TestStudio.at(11) + "'"));
        STUDIO.db.execute("update api_token set expires_at = expires_at - interval '1 hour'");
        return tokens;
    }

    private static String expected(String needed, String role) {
        if (needed.equals("anyone") || LEVELS.indexOf(role) >= LEVELS.indexOf(needed)) {
            return "let in";
        }
        return LEVELS.contains(role) ? "forbidden" : "unauthenticated";
    }

    /** The ids are unknown, so that nothing changes. A caller who is let in may therefore get 400 or 404. */
    private static String outcome(Answer answer) {
        return answer.status() == 401 || answer.status() == 403 || answer.status() >= 500 ? answer.problem() : "let in";
    }

    private static String fill(String path) {
        return path.replace("{month}", "2027-03")
                .replace("{address}", "a@mail.example")
                .replaceAll("\\{\\w+}", UUID.randomUUID().toString());
    }

    /** Returns a body that passes the checks that come before that of the role. */
    private static String body(String operation) {
        return switch (operation) {
            case "signIn" ->
                "{'email': '%s', 'password': '%s'}"
                        .formatted(STUDIO.member("Ann").email(), TestStudio.PASSWORD);
            case "createBooking", "joinWaitlist", "createSeries" -> request(UUID.randomUUID(), 34, "");
            case "rescheduleBooking", "setSubstitute", "cancelClass" -> times(34, 35);
            case "requeueEmails", "discardEmails" -> "{'kind': 'none'}";
            case "markAsTold" -> "{'entries': ['1']}";
            default -> "{}";
        };
    }
}
