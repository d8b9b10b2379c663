package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.bootstrap.settings.Durations;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.smtp.outbox.mime.FastStreams;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "bookpost",
        description = "Takes bookings and sends their emails through a transactional outbox.",
        subcommands = {
            BackupCommand.class, RestoreCommand.class,
            OutboxCommands.class, RelayCommands.class, BounceCommands.class, OperatorCommands.class
        },
        scope = ScopeType.INHERIT, // what follows holds for every command
        versionProvider = Main.class,
        synopsisSubcommandLabel = "COMMAND",
        abbreviateSynopsis = true,
        sortOptions = false,
        usageHelpAutoWidth = true)
public final class Main implements IVersionProvider {

    // Declared here because the names of picocli's standard options need variable interpolation.
    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, description = "Show this help.")
    boolean helpRequested;
    @Option(names = {"-V", "--version"}, versionHelp = true, scope = ScopeType.INHERIT,
            description = "Print the version.")
    boolean versionRequested;
    @Option(names = "--verbose", scope = ScopeType.INHERIT, description = "Print the stack trace of a failure.")
    boolean verbose;

    private Main() {}

    public static void main(String[] arguments) {
        // Otherwise Jakarta Mail searches the class path for its encoders, many times for each email.
        System.setProperty("jakarta.mail.util.StreamProvider", FastStreams.class.getName());
        System.exit(execute(System.getenv(), arguments));
    }

    static int execute(Map<String, String> environment, String... arguments) {
        try {
            return commandLine(SettingsSource.read(environment, arguments)).execute(arguments);
        } catch (IOException e) {
            CommandErrors.print(e.getMessage().lines().toList());
            return ExitCode.USAGE;
        }
    }

    static CommandLine commandLine(SettingsSource source) {
        return parser(new Main(), source)
                .setParameterExceptionHandler((e, arguments) -> CommandErrors.usage(e, source, arguments))
                .setExecutionExceptionHandler((e, command, parsed) -> CommandErrors.failure(e, command))
                .setExecutionStrategy(parsed -> {
                    CommandLine command = parsed.asCommandLineList().getLast();
                    // Help texts use variables. By now the values have been parsed without them.
                    boolean help = parsed.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested);
                    parsed.commandSpec().commandLine().setInterpolateVariables(help);
                    if (command.isVersionHelpRequested()) {
                        TimeZoneData.installed().printWarning();
                    }
                    List<String> errors = source.errors(command.getCommandSpec());
                    if (errors.isEmpty() || help) {
                        return new CommandLine.RunLast().execute(parsed);
                    }
                    CommandErrors.print(errors);
                    return ExitCode.USAGE;
                });
    }

    static CommandLine parser(Object command, IDefaultValueProvider source) {
        return new CommandLine(command)
                .setInterpolateVariables(false) // Values are verbatim: $$, ${name} and @name have no meaning.
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, Durations::parse)
                .registerConverter(EmailAddress.class, typed -> EmailAddress.parse(typed)
                        .orElseThrow(() -> new TypeConversionException("'" + typed + "' is not an email address")))
                .setDefaultValueProvider(source);
    }

    @Command(description = "Run the service.", footer = {
        "",
        "Each setting is also an environment variable: --db-url is BOOKPOST_DB_URL.",
        "Secrets can be read from a file: BOOKPOST_SMTP_PASSWORD_FILE.",
        "Durations are written like 60s, 5m or PT5M.",
        "Run 'bookpost config' to see the effective values."
    })
    int serve(@Mixin Settings settings) throws IOException, InterruptedException {
        return Service.run(settings, false);
    }

    @Command(description = "Run a demo with an embedded database, an inbox and sample data.")
    int demo(
            @Mixin Settings settings,
            @Option(names = "--kafka", description = "Send emails through Kafka.") boolean kafka)
            throws IOException, InterruptedException {
        if (kafka) {
            settings.roles = EnumSet.of(ProcessRole.HTTP, ProcessRole.PUBLISHER, ProcessRole.CONSUMER);
        }
        settings.requireConfirmedEmail = requireNonNullElse(settings.requireConfirmedEmail, false);
        settings.embedded = true;
        settings.outboxRetryDelay = DemoTour.RETRY_DELAY;
        return Service.run(settings, true);
    }

    @Command(description = "Upgrade the database schema. The service also does this at startup.")
    int migrate(@Mixin DatabaseSettings settings) throws IOException {
        settings.openMigrated().close();
        System.out.println("The database schema is up to date.");
        return ExitCode.OK;
    }

    @Override
    public String[] getVersion() {
        TimeZoneData timeZones = TimeZoneData.installed();
        return new String[] {"bookpost " + version(), "Java " + Runtime.version() + ", tzdb " + timeZones.version()};
    }

    @Command(name = "version", description = "Print the versions of Bookpost, Java and the time zone data.")
    void printVersion() {
        Stream.of(getVersion()).forEach(System.out::println);
        TimeZoneData.installed().printWarning();
    }

    static String version() {
        return requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "(not packaged)");
    }

    @Command(description = "Validate the settings and print their effective values, with secrets masked.")
    int config(@Mixin Settings settings) {
        settings.inForce().forEach(System.out::println);
        return settings.check() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
