package dev.rollcall.runtime.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.repository.SchemaPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the documented probe frames, settings and failure reasons against the code. */
class ProbesPageTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final ProbeFrame PROBE = new ProbeFrame(ProbeFrame.Kind.PROBE,
      new ProbeFrame.Nonce(0x0001020304050607L, 0x08090a0b0c0d0e0fL), 7, "orders", N1, N2);

  private final SchemaPage formats = SchemaPage.read();

  ProbesPageTest() throws IOException {}

  private static List<String> column(SchemaPage page, String heading, int column) {
    return page.table(heading).stream().map(row -> SchemaPage.codes(row.get(column)).get(0)).toList();
  }

  private String shown(int column) {
    return String.join("", column(formats, "Probe frames", column));
  }

  private static String encoded(ProbeSecret secret, ProbeFrame frame) {
    return HexFormat.of().formatHex(new FrameCodec(secret).encode(frame));
  }

  private ProbeSecret secret() {
    Matcher matcher = Pattern.compile("The secret is\\s+`([^`]+)`").matcher(formats.text());
    assertThat(matcher.find()).isTrue();
    return Members.secret(matcher.group(1));
  }

  @Test
  void encoded_frames_match_the_documented_examples() {
    assertThat(encoded(secret(), PROBE)).isEqualTo(shown(2));
    assertThat(encoded(secret(), PROBE.answer(9))).isEqualTo(shown(3));
    assertThat(encoded(secret(), PROBE.oneWayAnswer(9))).isEqualTo(shown(4));
  }

  @Test
  void the_documented_field_lengths_match_the_example_frame() {
    for (List<String> row : formats.table("Probe frames")) {
      int bytes = SchemaPage.codes(row.get(2)).get(0).length() / 2;
      if (!row.get(1).contains(" to ")) {
        assertThat(row.get(1)).as(row.get(0)).isEqualTo(Integer.toString(bytes));
      }
    }
  }

  @Test
  void the_minimum_and_maximum_frame_lengths_match_the_documentation() {
    NodeId shortest = NodeId.of("a");
    NodeId longest = NodeId.of("a".repeat(128));
    int least = encoded(secret(), new ProbeFrame(PROBE.kind(), PROBE.nonce(), 1, "c", shortest, shortest)).length() / 2;
    int most = encoded(secret(), new ProbeFrame(
        PROBE.kind(), PROBE.nonce(), 1, longest.value(), longest, longest)).length() / 2;
    assertThat(most).isEqualTo(FrameCodec.MAX_BYTES);
    assertThat(formats.text()).contains("A frame has " + least + " to " + most + " bytes");
  }

  @Test
  void with_authentication_disabled_probes_are_signed_with_the_documented_fixed_key() {
    Matcher matcher = Pattern.compile("the key is the ASCII text `([^`]+)`").matcher(formats.text());
    assertThat(matcher.find()).isTrue();
    assertThat(Members.secret(matcher.group(1))).isEqualTo(ProbeSecret.NONE);
  }

  @Test
  void every_probe_setting_is_documented_with_its_default() throws IOException {
    ProbeSettings defaults = ProbeSettings.at("h", 1);
    String source = source(ProbeSettings.class);
    assertThat(ProbeSettings.class.getRecordComponents())
        .allSatisfy(setting -> assertThat(source).contains("@param " + setting.getName() + " "));
    assertThat(source).contains("an interval of " + seconds(defaults.interval()) + ", a timeout of "
        + seconds(defaults.timeout()) + ", " + defaults.maxConnections() + " connections and a backlog of "
        + defaults.backlog());
    assertThat(defaults.unauthenticated()).isFalse();
    assertThat(defaults.asks()).isTrue();
  }

  /** Returns the source file as one line, without the stars that continue a comment. */
  private static String source(Class<?> type) throws IOException {
    return Files.readString(Path.of("main/java", type.getName().replace('.', '/') + ".java"))
        .replaceAll("\\s+(\\* )?", " ");
  }

  private static String seconds(Duration duration) {
    return (duration.toMillis() / 1000.0 + " s").replace(".0 ", " ");
  }

  @Test
  void every_reason_for_a_failed_probe_is_documented() throws IOException {
    String source = source(ProbeRefusal.class);
    assertThat(ProbeRefusal.values()).allSatisfy(reason -> assertThat(source).contains(". */ " + reason));
  }
}
