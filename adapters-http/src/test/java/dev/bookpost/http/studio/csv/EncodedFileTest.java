package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedFileTest {
    private static final String WESTERN = """
            José Zoë Søren François Björn Ann João Renée Tom Jürgen Ángel Chloé André Inés Åsa Mary Noël Hélène Raúl Seán
            Müller Lefèvre Weiß Núñez Åberg Lee Gonçalves Smith Brown Schäfer García Møller Pérez O’Brien Öztürk Côté""";

    /** The words of a name: one from each line. */
    private static final Map<Encoding, String> NAMES = Map.of(
            Encoding.WESTERN, WESTERN,
            Encoding.MAC_ROMAN, WESTERN,
            Encoding.KOREAN, "김 이 박 최 정 강 조 윤 장 한\n민수 서연 지훈 수아 도윤 하은 현우 지아 서준 똠방 하나 영희 철수 솔",
            Encoding.JAPANESE, "山田 佐藤 鈴木 髙橋 田中 伊藤 渡辺 ヤマダ\n太郎 花子 一郎 さくら 美咲 健 翔太 ハナコ",
            Encoding.CENTRAL_EUROPEAN, """
                    Łukasz Jiří Małgorzata Tomáš Paweł Anna Petr Győző Zdeněk Ştefan Željko Jana Michał
                    Wałęsa Dvořák Woźniak Černý Zieliński Nowak Novák Erdős Kovačić Wójcik Dąbrowski Veselá Szabó""");

    private static String list(Encoding encoding, int members, Random random) {
        return IntStream.range(0, members)
                .mapToObj(member -> NAMES.get(encoding)
                                .lines()
                                .map(line -> line.split(" "))
                                .map(words -> words[random.nextInt(words.length)])
                                .collect(Collectors.joining(encoding == Encoding.KOREAN ? "" : " "))
                        + ",m" + member + "@mail.example\r\n")
                .collect(Collectors.joining("", "Name,Email\r\n", ""));
    }

    @ParameterizedTest
    @EnumSource(names = {"KOREAN", "WESTERN", "CENTRAL_EUROPEAN", "MAC_ROMAN", "JAPANESE"})
    void a_list_is_read_right_or_asked_about(Encoding saved) {
        Random random = new Random(1);
        for (int members : new int[] {2, 20, 200}) {
            for (int run = 0; run < 1_000 / members; run++) {
                String text = list(saved, members, random);
                EncodedFile file = new EncodedFile(text.getBytes(saved.charset()));

                assertThat(file.examples()).containsKey(saved);
                assertThat(file.text(file.detect().orElse(saved).charset())).isEqualTo(text);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200, 5_000})
    void a_korean_list_needs_no_question(int members) {
        String text = list(Encoding.KOREAN, members, new Random(1)).replace("똠방", "민준");

        assertThat(new EncodedFile(text.getBytes(Encoding.KOREAN.charset())).detect())
                .contains(Encoding.KOREAN);
    }

    @Test
    void english_notes_do_not_make_a_file_western() {
        String text = "Name,Note\n" + "José,is on the waiting list for the evening and wants to be called\n".repeat(20);

        assertThat(new EncodedFile(text.getBytes(Encoding.MAC_ROMAN.charset())).detect())
                .isEmpty();
    }

    @Test
    void the_examples_show_a_letter_at_the_end_of_a_long_file() {
        String text = "Name\n" + "Ann Müller\n".repeat(20_000) + "Jan Wałęsa\n";

        assertThat(new EncodedFile(text.getBytes(Encoding.CENTRAL_EUROPEAN.charset())).examples())
                .containsEntry(Encoding.CENTRAL_EUROPEAN, "Müller Wałęsa")
                .containsEntry(Encoding.WESTERN, "Müller Wa³êsa");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void unicode_needs_no_question(String charset) {
        EncodedFile file = new EncodedFile("이름\r\nZoë".getBytes(Charset.forName(charset)));

        assertThat(file.text(file.detect().orElseThrow().charset())).isEqualTo("이름\r\nZoë");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf_16_without_a_byte_order_mark_is_read_right_or_asked_about(String charset) {
        Encoding saved = Encoding.named(charset).orElseThrow();
        EncodedFile file = new EncodedFile("이름\r\nZoë".getBytes(saved.charset()));

        assertThat(file.examples()).containsKey(saved);
        assertThat(file.text(file.detect().orElse(saved).charset())).isEqualTo("이름\r\nZoë");
    }

    @ParameterizedTest
    @CsvSource({"Name, José, 1", "Name, 김민수, 5000", "'\ufeffName', Ann, 3"})
    void a_line_in_another_encoding_is_refused_with_its_number(String heading, String name, int lines) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((heading + "\n" + (name + "\r\n").repeat(lines)).getBytes(UTF_8));
        bytes.writeBytes("Åsa Müller\n".getBytes(Encoding.WESTERN.charset()));
        EncodedFile file = new EncodedFile(bytes.toByteArray());

        assertThatThrownBy(
                        () -> file.text(file.detect().orElse(Encoding.WESTERN).charset()))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.faults())
                                .containsValue("fault.csv.mixed|" + (lines + 2) + "|UTF-8"));
    }

    @ParameterizedTest
    @EnumSource(names = {"UTF_8", "WESTERN", "KOREAN", "JAPANESE"})
    void a_refusal_names_the_encoding_as_the_api_does(Encoding chosen) {
        EncodedFile file = new EncodedFile(new byte[] {'A', '\n', (byte) 0x81, ','});

        assertThatThrownBy(() -> file.text(chosen.charset()))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.faults()).containsValue("fault.csv.mixed|2|" + chosen.label()));
    }

    @Test
    void a_picture_is_not_text() {
        EncodedFile file = new EncodedFile(new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, 0, 0, 13, 'I'});

        assertThatThrownBy(file::detect).isInstanceOf(Refusal.class);
    }
}
