package dev.bookpost.bootstrap.settings;

import static java.util.Objects.requireNonNullElse;

import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A JDBC or libpq URL, split so that the part given to the driver, and thus to logs, contains no password.
 *
 * <p>The parameter {@code sslrootcert=system} uses the Java runtime's trusted certificates, and implies
 * {@code verify-full}.
 */
@NullMarked
public final class DatabaseUrl {

    private static final String HOST = "(?:[\\p{L}\\w.-]*|\\[[\\w:.%]+])(?::\\d{1,5})?";
    private static final Pattern URL = Pattern.compile("(?:jdbc:)?postgres(?:ql)?:"
            + "(?://(?:(?<user>[^:/?]*?)(?::(?<password>.*?))?@)??"
            + "(?<hosts>" + HOST + "(?:," + HOST + "){0,20})(?:/|(?=\\?|$))|/?)"
            + "(?<database>[^/?@]*)(?:\\?(?<query>[\\w.]*(?:[=&].*)?))?");
    private static final Map<String, String> LIBPQ_NAMES = Map.of(
            "application_name",
            "ApplicationName",
            "connect_timeout",
            "connectTimeout",
            "channel_binding",
            "channelBinding");

    private final String address;
    private final List<String> parameters = new ArrayList<>();
    private final Map<String, String> credentials = new TreeMap<>();

    private DatabaseUrl(Matcher url) {
        String hosts = requireNonNullElse(url.group("hosts"), "");
        address = (hosts.isEmpty() ? "localhost" : hosts) + "/" + url.group("database");
        for (String name : List.of("user", "password")) {
            if (url.group(name) != null) {
                credentials.put(name, decodeUri(url.group(name)));
            }
        }
        boolean jdbc = url.group().startsWith("jdbc:");
        for (String parameter : requireNonNullElse(url.group("query"), "").split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            String value = pair.length == 2 ? pair[1] : "";
            if (pair[0].toLowerCase(Locale.ROOT).endsWith("password")) {
                credentials.put(pair[0], decodeUri(jdbc ? value.replace('+', ' ') : value));
            } else if (!parameter.isEmpty()) {
                parameters.add(LIBPQ_NAMES.getOrDefault(pair[0], pair[0]) + "=" + value);
            }
        }
        if (parameters.stream().noneMatch(parameter -> parameter.startsWith("sslmode="))) {
            parameters.replaceAll(parameter -> parameter.startsWith("ssl=") ? translateSsl(parameter) : parameter);
        }
        if (parameters.remove("sslrootcert=system")) {
            // The driver would look for a file of that name. Anyone can get a certificate from a public authority, so
            // the host name must be verified too, as libpq requires.
            parameters.removeIf(parameter -> parameter.startsWith("sslmode="));
            parameters.add("sslmode=verify-full");
            parameters.add("sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory");
        }
    }

    /** The driver refuses any value of {@code ssl} but true and false. Other clients' URLs have some, such as {@code ssl=1}. */
    private static String translateSsl(String parameter) {
        String value = parameter.substring("ssl=".length()).toLowerCase(Locale.ROOT);
        return switch (value) {
            case "", "true" -> parameter;
            case "false", "0", "no", "off", "disable", "allow", "prefer" -> "ssl=false"; // uses TLS if it is offered
            case "verify-ca", "verify-full" -> "sslmode=" + value;
            default -> "sslmode=require";
        };
    }

    /** Returns the URL, or nothing if the text is not a PostgreSQL URL. */
    public static Optional<DatabaseUrl> parse(String text) {
        Matcher url = URL.matcher(text.strip());
        return url.matches() ? Optional.of(new DatabaseUrl(url)) : Optional.empty();
    }

    /** Returns the error message for a setting that could not be parsed. It does not repeat the value. */
    public static String invalid(String setting) {
        return setting
                + " must look like postgres://user:password@host:5432/database or jdbc:postgresql://host:5432/database."
                + " Percent-encode special characters.";
    }

    /** Keeps plus signs, and percent signs that start no escape. */
    private static String decodeUri(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns the hosts and the database name. */
    public String address() {
        return address;
    }

    /** Returns the JDBC URL without the {@link #credentials}. */
    public String jdbcUrl() {
        return withParameters(parameters);
    }

    /** Returns the driver properties that were taken out of the URL. */
    public Map<String, String> credentials() {
        return Map.copyOf(credentials);
    }

    private String withParameters(List<String> all) {
        return "jdbc:postgresql://" + address + (all.isEmpty() ? "" : "?" + String.join("&", all));
    }

    /** Returns the JDBC URL with its passwords masked. */
    @Override
    public String toString() {
        List<String> all = new ArrayList<>(parameters);
        credentials.forEach((name, value) -> all.add(name + "=" + (name.equals("user") ? value : "***")));
        return withParameters(all);
    }
}
