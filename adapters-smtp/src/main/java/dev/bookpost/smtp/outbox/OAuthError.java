package dev.bookpost.smtp.outbox;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Explains an error from a token endpoint by its codes. Its own description is not used: it can quote a secret. */
@NullMarked
final class OAuthError {

    /** The errors of RFC 6749, section 5.2. */
    private static final Map<String, String> STANDARD = Map.of(
            "invalid_client", "The client ID or secret is wrong, or the secret has expired.",
            "invalid_grant", "The refresh token has expired or was revoked. Authorize the application again.",
            "unauthorized_client", "The client ID is unknown, or may not use this kind of grant.",
            "invalid_scope", "The provider does not accept the scope.");

    /** Microsoft Entra's more precise codes. */
    private static final Map<Integer, String> MICROSOFT = Map.of(
            7_000_222, "The client secret has expired. Create a new one.",
            7_000_215, "The client secret is wrong. Use the secret's value, not its ID.",
            700_016, "The tenant has no application with this client ID.",
            90_002, "The tenant in the token URL does not exist.");

    private OAuthError() {}

    static String describe(int status, JsonNode body) {
        String error = body.path("error").asText("");
        int code = body.path("error_codes").path(0).asInt();
        String cause = MICROSOFT.getOrDefault(code, STANDARD.getOrDefault(error, ""));
        return "HTTP " + status
                + (error.matches("[a-z_]{1,40}") ? " " + error : "")
                + (code > 0 ? " AADSTS" + code : "")
                + (cause.isEmpty() ? "" : ". " + cause);
    }
}
