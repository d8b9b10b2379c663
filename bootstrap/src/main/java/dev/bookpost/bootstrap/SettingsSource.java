package dev.bookpost.bootstrap;

import dev.bookpost.bootstrap.settings.Secrets;
import dev.bookpost.bootstrap.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Takes what the command line does not give from the environment, then from the file that {@code --config} names. */
final class SettingsSource implements IDefaultValueProvider {

    private static final String PREFIX = "BOOKPOST_";
    private static final String FILE_SUFFIX = "_FILE";
    private static final Pattern CONFIG = Pattern.compile("(?m)^--config[=\n](.*)");

    private final Map<String, String> environment;
    private final SettingsFile file;
    private final Set<String> known = new HashSet<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> errors = new HashMap<>();

    private SettingsSource(Map<String, String> environment, SettingsFile file) {
        this.environment = environment;
        this.file = file;
        Map<String, String> inFile = new HashMap<>();
        file.entries().forEach((name, entry) -> inFile.put(name, entry.value()));
        // Only these are settings. BOOKPOST_YES or BOOKPOST_VERSION must not act as a command's flag.
        for (OptionSpec option : CommandSpec.forAnnotatedObject(new Settings()).options()) {
            String name = nameOf(option);
            List<String> names = Secrets.isSecret(name) ? List.of(name, name + FILE_SUFFIX) : List.of(name);
            known.addAll(names);
            try {
                Map<String, String> source = names.stream().anyMatch(environment::containsKey) ? environment : inFile;
                String value = valueIn(source, name);
                // Kubernetes defines BOOKPOST_HTTP_PORT=tcp://... for a service named bookpost-http.
                boolean ofKubernetes = name.endsWith("_PORT") && value.startsWith("tcp://");
                // If an empty allow-list counted as unset, everyone would get emails.
                boolean keepsBlank = name.equals(ProviderSettings.ALLOWED_RECIPIENTS) && source.containsKey(name);
                if ((!value.isBlank() || keepsBlank) && !ofKubernetes) {
                    values.put(name, normalize(option, value));
                }
            } catch (IOException e) {
                errors.put(name, locate(name + FILE_SUFFIX) + ": " + e.getMessage());
            }
        }
    }

    /** @throws IOException if the settings file cannot be read; its message has one line per error */
    static SettingsSource read(Map<String, String> environment, String... arguments) throws IOException {
        Matcher config = CONFIG.matcher(String.join("\n", arguments));
        String path = config.find() ? config.group(1) : environment.getOrDefault(PREFIX + "CONFIG", "");
        SettingsFile file = SettingsFile.parse(path, path.isEmpty() ? "" : SettingsFile.readText(Path.of(path)));
        if (!file.errors().isEmpty()) {
            throw new IOException(String.join("\n", file.errors()));
        }
        return new SettingsSource(environment, file);
    }

    private static String valueIn(Map<String, String> source, String name) throws IOException {
        String value = source.getOrDefault(name, "");
        String path = source.getOrDefault(name + FILE_SUFFIX, "").strip();
        if (!Secrets.isSecret(name) || path.isEmpty()) {
            return value;
        }
        if (!value.isBlank()) {
            throw new IOException(name + " is also set. Remove one of them.");
        }
        String secret = SettingsFile.readText(Path.of(path));
        if (secret.isBlank()) {
            throw new IOException(path + " is empty.");
        }
        return secret;
    }

    private static String normalize(OptionSpec option, String value) {
        if (option.longestName().endsWith("-password")) {
            return value.replaceFirst("[\r\n]+\\z", ""); // Spaces can be part of a password.
        }
        String text = value.strip();
        if (option.typeInfo().isBoolean()) {
            return text.replaceFirst("(?i)^(yes|on|1)$", "true").replaceFirst("(?i)^(no|off|0)$", "false");
        }
        return option.isMultiValue() ? text.replaceAll("\\h*,\\h*", ",") : text;
    }

    /** {@code --http-port} is {@code BOOKPOST_HTTP_PORT}. */
    static String nameOf(OptionSpec option) {
        return PREFIX + option.longestName().substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the name, preceded by its file and line if that is where its value comes from. */
    String locate(String name) {
        SettingsFile.Entry entry = file.entries().get(name);
        return entry == null || environment.containsKey(name) ? name : entry.location() + ": " + name;
    }

    void discard(OptionSpec option) {
        values.remove(nameOf(option));
    }

    @Override
    public String defaultValue(ArgSpec argument) {
        return argument instanceof OptionSpec option ? values.get(nameOf(option)) : null;
    }

    /** Returns why secret files that this command needs could not be read. */
    List<String> errors(CommandSpec command) {
        return command.options().stream().map(SettingsSource::nameOf).map(errors::get).filter(Objects::nonNull).toList();
    }

    /** Never an error: Kubernetes makes variables such as {@code BOOKPOST_DB_SERVICE_PORT} by itself. */
    List<String> warnings() {
        Stream<String> unknown = Stream.concat(environment.keySet().stream(), file.entries().keySet().stream())
                .filter(name -> name.startsWith(PREFIX) && !known.contains(name))
                .distinct()
                .sorted()
                .map(name -> locate(name) + " is not a Bookpost setting and is ignored.");
        return Stream.concat(file.warnings().stream(), unknown).toList();
    }
}
