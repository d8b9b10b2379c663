package dev.bookpost.tests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.selenium.AxeBuilder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.TimeoutException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Somebody new at a real browser. There is one browser, so each of them takes the place of the one before. */
public final class Chromium {

    /** A phone at its narrowest, or a window at 400 %. */
    private static final int NARROWEST = 320;
    private static final int HEIGHT = 844;

    /** Finds what people could not see, read or use. */
    private static final String AXE = readAxe();
    private static final String FINDINGS = """
            const answer = arguments[0];
            const levels = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
            axe.run({runOnly: levels, resultTypes: ['violations'], iframes: false})
                .then(result => answer(result.violations.flatMap(
                    rule => rule.nodes.map(node => `${rule.id}: ${node.html} ${node.failureSummary}`))));
            """;

    private static final String SHOWS_FOCUS = """
            const focus = document.activeElement;
            const shown = [focus, ...focus.labels ?? []].find(it => getComputedStyle(it).outlineStyle != 'none');
            const place = shown?.getBoundingClientRect();
            return Boolean(place) && place.width > 1 && place.top >= 0 && place.bottom <= innerHeight;
            """;

    private static final ChromeDriver DRIVER = start();

    private final int width;
    private final boolean scripts;
    private Integer expectedStatus;

    public Chromium(int width, boolean scripts) {
        this.width = width;
        this.scripts = scripts;
        DRIVER.get("about:blank");
        DRIVER.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        sendHeaders(Map.of());
        DRIVER.manage().logs().get(LogType.BROWSER); // what came too late for the visitor before
        resize(width, HEIGHT);
        allowScripts(scripts);
    }

    private static ChromeDriver start() {
        File program = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> new File(folder, "chromedriver"))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "No chromedriver on the PATH. Install Chromium with its driver, or run ./bookpost verify."));
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
        // The accessibility check of a long list is slow. Selenium's HTTP client waits no longer than this.
        options.setScriptTimeout(Duration.ofMinutes(3));
        options.addArguments(
                "--headless", "--disable-gpu", "--hide-scrollbars", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // which refuses to run as root
        }
        ChromeDriver driver =
                new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(program).build(), options);
        Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", AXE));
        return driver;
    }

    private static String readAxe() {
        try (InputStream axe = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
            return new String(axe.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Signs in without the page for it. */
    public Chromium as(Client member) {
        DRIVER.executeCdpCommand(
                "Network.setCookie", Map.of("name", "session", "value", member.token(), "url", member.url()));
        return this;
    }

    /** Returns the cookies, so that this visitor can come back after another has used the browser. */
    public Object cookies() {
        return DRIVER.executeCdpCommand("Network.getAllCookies", Map.of()).get("cookies");
    }

    public Chromium withCookies(Object cookies) {
        DRIVER.executeCdpCommand("Network.setCookies", Map.of("cookies", cookies));
        return this;
    }

    /** Asks for pages in this language, until the next visitor comes. */
    public Chromium speaking(String language) {
        DRIVER.executeCdpCommand("Network.enable", Map.of());
        sendHeaders(Map.of("Accept-Language", language));
        return this;
    }

    private static void sendHeaders(Map<String, String> headers) {
        DRIVER.executeCdpCommand("Network.setExtraHTTPHeaders", Map.of("headers", headers));
    }

    /** Keeps the page as it is, although it would refresh itself every few seconds. */
    Chromium withoutRefreshing() {
        DRIVER.executeScript("document.addEventListener('htmx:beforeRequest', event => event.preventDefault())");
        return this;
    }

    /** The next page must be refused with this status. Any other failed request fails the test. */
    public Chromium expecting(int status) {
        expectedStatus = status;
        return this;
    }

    Chromium open(String path) {
        return open(Program.NOBODY, path);
    }

    public Chromium open(Client service, String path) {
        return openUrl(service.url() + path);
    }

    public Chromium openUrl(String url) {
        DRIVER.get(url);
        return check();
    }

    /** Clicks a link in the page's frame, and returns the text of the tab that it opens, which is then closed. */
    public String followInFrame(String link) {
        String own = DRIVER.getWindowHandle();
        DRIVER.switchTo().frame(0).findElement(By.linkText(link)).click();
        Eventually.until(() -> DRIVER.getWindowHandles().size() > 1);
        DRIVER.getWindowHandles().stream().filter(tab -> !tab.equals(own)).forEach(DRIVER.switchTo()::window);
        Eventually.until(() -> !text().isEmpty());
        String text = text();
        DRIVER.close();
        DRIVER.switchTo().window(own);
        return text;
    }

    /** Opens a page of another site, which is not checked. */
    public Chromium openOtherSite(String url) {
        DRIVER.get(url);
        return this;
    }

    /** Clicks in the page's frame. If that opens a tab, the visitor goes on at its address. */
    public Chromium clickInFrame(String selector, boolean opensTab) {
        String own = DRIVER.getWindowHandle();
        DRIVER.switchTo().frame(0);
        Eventually.until(() -> !DRIVER.findElements(By.cssSelector(selector)).isEmpty());
        click(selector);
        DRIVER.switchTo().defaultContent();
        if (!opensTab) {
            return this;
        }
        Eventually.until(() -> DRIVER.getWindowHandles().size() > 1);
        DRIVER.getWindowHandles().stream().filter(tab -> !tab.equals(own)).forEach(DRIVER.switchTo()::window);
        Eventually.until(() -> !text().isEmpty());
        String url = DRIVER.getCurrentUrl();
        DRIVER.close();
        DRIVER.switchTo().window(own);
        return openUrl(url); // this tab has the window size and the accessibility check
    }

    /** Returns what can be read in the page's frame. */
    public String textInFrame() {
        DRIVER.switchTo().frame(0);
        String text = text();
        DRIVER.switchTo().defaultContent();
        return text;
    }

    /** Forgets what the browser has logged, and returns it. */
    public List<String> takeProblems() {
        return newProblems();
    }

    /** @param words on a link, a button or a choice, or a part of them */
    public Chromium press(String words) {
        return pressWithin("", words);
    }

    /** Presses a control in the list item that contains this text. */
    public Chromium pressInRow(String row, String words) {
        return pressWithin("//li[contains(., \"%s\")]".formatted(row), words);
    }

    public Chromium pressInNavigation(String words) {
        return pressWithin("//nav", words);
    }

    private Chromium pressWithin(String scope, String words) {
        String label = "[contains(normalize-space(), \"%1$s\") or contains(@aria-label, \"%1$s\")]".formatted(words);
        String control = "//*[self::a or self::button or self::label or self::summary or self::option]";
        Eventually.until(() -> tryToClick(By.xpath(scope + control + "[not(@aria-hidden)]" + label)));
        return check();
    }

    /** A page that refreshes itself can replace the element just before the click. */
    private boolean tryToClick(By locator) {
        try {
            shown(locator).click();
            return true;
        } catch (StaleElementReferenceException e) {
            return false;
        }
    }

    /** Clicks without checking the next page, which may be about to leave by itself. */
    public Chromium click(String selector) {
        shown(By.cssSelector(selector)).click();
        return this;
    }

    /** It is empty while one page follows another too quickly for the driver, which reports that as a timeout. */
    public String title() {
        try {
            return DRIVER.getTitle();
        } catch (TimeoutException e) {
            return "";
        }
    }

    /** The main button, as people do who are used to double clicks. */
    Chromium pressTwice() {
        WebElement button = shown(By.cssSelector("button.go"));
        new Actions(DRIVER).scrollToElement(button).click(button).pause(60).click().perform();
        return this;
    }

    /** @param field its id */
    public String value(String field) {
        return shown(By.id(field)).getDomProperty("value");
    }

    boolean asksBeforeLeaving() {
        return (boolean) DRIVER.executeScript("""
                const leaving = new Event('beforeunload', {cancelable: true});
                return !dispatchEvent(leaving)""");
    }

    /** @param field its id */
    public Chromium type(String field, String text) {
        WebElement input = shown(By.id(field));
        input.clear();
        input.sendKeys(text);
        return this;
    }

    /** Returns the id of the first visible field with this name. */
    public String idOf(String name) {
        return shown(By.name(name)).getDomAttribute("id");
    }

    /** For date and time fields, in which typing depends on the browser's locale. */
    public Chromium set(String field, String value) {
        DRIVER.executeScript("arguments[0].value = arguments[1]", shown(By.id(field)), value);
        return this;
    }

    private WebElement shown(By what) {
        return DRIVER.findElements(what).stream()
                .filter(WebElement::isDisplayed)
                .findFirst()
                .orElseThrow(() -> new AssertionError(what + " is not on this page:\n" + text()));
    }

    /** By the keyboard alone. @param name of a link, button or field, or a part of it */
    Chromium tabTo(String name) {
        WebElement focus;
        do {
            DRIVER.switchTo().activeElement().sendKeys(Keys.TAB);
            focus = DRIVER.switchTo().activeElement();
            assertThat(focus.getTagName()).as("%s comes before the end of the page", name).isNotEqualTo("body");
            assertThat(DRIVER.executeScript(SHOWS_FOCUS)).as("focus of %s", focus.getAccessibleName()).isEqualTo(true);
        } while (!focus.getAccessibleName().contains(name));
        return this;
    }

    Chromium write(String text) {
        DRIVER.switchTo().activeElement().sendKeys(text);
        return this;
    }

    public Chromium enter() {
        return write(Keys.ENTER.toString()).check();
    }

    /** What can be read on the page, line by line. */
    public String text() {
        return DRIVER.findElement(By.tagName("body")).getText();
    }

    /** The whole page, in fonts that look the same everywhere. */
    public byte[] picture() {
        return picture(width);
    }

    /** Saves the page as on a phone and on a desk, if the run has {@code -Dpictures=FOLDER}. */
    public void save(String name) throws IOException {
        String folder = System.getProperty("pictures");
        if (folder != null) {
            for (int window : List.of(390, 1280)) {
                Files.write(Path.of(folder, name + "-" + window + ".png"), picture(window));
            }
        }
    }

    public byte[] picture(int window) {
        resize(window, HEIGHT);
        DRIVER.executeScript("""
                document.querySelectorAll('body, [style*=font-family]')
                    .forEach(text => text.style.fontFamily = 'Inter, "Noto Sans CJK KR"')""");
        resize(window, (long) DRIVER.executeScript("return document.documentElement.scrollHeight"));
        byte[] picture = DRIVER.getScreenshotAs(OutputType.BYTES);
        resize(width, HEIGHT);
        return picture;
    }

    /** What every page has to keep. */
    private Chromium check() {
        List<String> problems = new ArrayList<>(newProblems());
        if (expectedStatus != null) {
            String refusal = "Failed to load resource: the server responded with a status of " + expectedStatus;
            expectedStatus = null;
            // A form may still be submitting. Waiting here keeps its refusal out of the next page's log.
            Eventually.until(() -> {
                problems.addAll(newProblems());
                return problems.stream().filter(problem -> problem.contains(refusal)).findFirst()
                        .map(problems::remove)
                        .orElse(false);
            });
        }
        String page = DRIVER.getCurrentUrl().replaceFirst("#.*", "");
        assertThat(problems).as("what went wrong on %s", page).isEmpty();
        for (int window : List.of(NARROWEST, width)) {
            resize(window, HEIGHT);
            assertThat(DRIVER.executeScript("return document.documentElement.scrollWidth"))
                    .as("width of %s in a window of %s", page, window)
                    .isEqualTo((long) window);
        }
        if (scripts) { // without them the same pages open
            assertThat(findings(page)).as("what people cannot use on %s", page).isEqualTo(List.of());
        }
        return this;
    }

    private static List<String> newProblems() {
        return DRIVER.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("/favicon.ico")) // which mails do not name
                .filter(message -> !message.contains("frame is sandboxed")) // these tests' own scripts on a mail
                .toList();
    }

    private static Object findings(String page) {
        if (!page.matches(".*/inbox/\\d+")) {
            return DRIVER.executeAsyncScript(FINDINGS);
        }
        String mail = DRIVER.getPageSource(); // which lets no script run, so that its copy is checked
        DRIVER.get("about:blank");
        DRIVER.executeScript("document.write(arguments[0]); document.close()", mail);
        Object findings = DRIVER.executeAsyncScript(FINDINGS);
        DRIVER.navigate().back();
        return findings;
    }

    private static void resize(int width, long height) {
        DRIVER.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    private static void allowScripts(boolean allowed) {
        DRIVER.executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", !allowed));
    }
}
