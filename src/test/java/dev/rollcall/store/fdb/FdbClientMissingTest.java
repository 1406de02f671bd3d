package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors for a missing Java binding or native client, and that the embedded store needs neither. */
class FdbClientMissingTest {
  private static final String FDB_JAVA = "fdb-java";
  private static final String UNPACKED = "/tmp/fdb_java6507839363659251715.library: ";
  private static final String NOT_FOUND =
      UNPACKED + "libfdb_c.so: cannot open shared object file: No such file or directory";
  private static final String NOT_FOUND_ON_MACOS = UNPACKED + "Library not loaded: @rpath/libfdb_c.dylib";
  private static final String LOCAL_ADVICE =
      ClientMissingException.nativeClientAdvice(new UnsatisfiedLinkError(NOT_FOUND), System.getProperties(), false);

  /** A child process that opens the embedded store and then the FoundationDB store. */
  static final class Main {
    private Main() {}

    public static void main(String[] args) {
      try (Store store = new MemoryStore()) {
        StoreFixture.commit(store, t -> t.set(Bytes.utf8("key"), Bytes.utf8("value")));
        System.out.println("memory: " + StoreFixture.read(store, Bytes.utf8("key")).toUtf8());
      }
      for (int i = 0; i < 2; i++) {
        try {
          FdbStore.open(FdbOptions.DEFAULT.withPrefix(Bytes.utf8("p"))).close();
          System.out.println("opened");
        } catch (ClientMissingException e) {
          System.out.println("missing: " + e.getMessage());
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void without_the_java_binding_the_embedded_store_works_and_the_fdb_store_reports_the_missing_dependency()
      throws Exception {
    List<String> output;
    try (ChildJvm child = ChildJvm.start(Main.class, ChildJvm.classPathWithout(FDB_JAVA), Map.of())) {
      output = child.finish();
    }
    assertThat(output).hasSize(3);
    assertThat(output.get(0)).isEqualTo("memory: value");
    assertThat(output.subList(1, 3)).allSatisfy(line -> assertThat(line)
        .startsWith("missing: FoundationDB's Java binding is not on the class path")
        .contains("com/apple/foundationdb/", "org.foundationdb:fdb-java"));
  }

  /** The test also passes if the store opens, because the native client may be in a system library directory. */
  @Test
  @Tag("slow")
  void a_missing_native_client_is_reported_with_installation_advice() throws Exception {
    List<String> output;
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("LD_LIBRARY_PATH", "no-such-directory"))) {
      output = child.finish();
    }
    assertThat(output).hasSizeGreaterThanOrEqualTo(3).contains("memory: value");
    List<String> errors = output.stream().filter(line -> line.startsWith("missing: ")).toList();
    assertThat(errors).satisfiesAnyOf(
        _ -> assertThat(output.subList(1, 3)).containsOnly("opened"),
        both -> assertThat(both).hasSize(2).allSatisfy(line -> assertThat(line)
            .startsWith("missing: FoundationDB's native client cannot be loaded")
            .endsWith(LOCAL_ADVICE)));
  }

  /** Simulates Windows through {@code os.name}, from which the binding chooses its native library. */
  @Test
  @Tag("slow")
  void on_windows_the_error_says_that_no_native_library_exists() throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("JAVA_TOOL_OPTIONS", "-Dos.name=Windows"))) {
      assertThat(child.finish()).filteredOn(line -> line.startsWith("missing: ")).hasSize(2)
          .allSatisfy(line -> assertThat(line).contains("no library for Windows").doesNotContain("libfdb_c.so"));
    }
  }

  /** A second attempt sees only what the JVM has kept of the first failure. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource(delimiter = '|', value = {
      "-Djava.io.tmpdir=no-such-directory | unpacks a library into no-such-directory",
      "-Dos.arch=riscv64 | on riscv64. Version"})
  void a_real_failure_gets_the_same_advice_on_each_attempt(String option, String advice) throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("JAVA_TOOL_OPTIONS", option))) {
      assertThat(child.finish()).filteredOn(line -> line.startsWith("missing: ")).hasSize(2)
          .allSatisfy(line -> assertThat(line).contains(advice).doesNotContain("install"));
    }
  }

  @Test
  void an_unsatisfied_link_error_is_reported_as_a_missing_native_client() {
    UnsatisfiedLinkError error = new UnsatisfiedLinkError(NOT_FOUND);
    assertThat(ClientMissingException.from(error, false)).hasCause(error)
        .hasMessageContaining("native client").hasMessageContaining("cannot open shared object file")
        .hasMessageEndingWith(LOCAL_ADVICE);
  }

  private static String advice(String reason, String os, @Nullable String library) {
    Properties system = new Properties();
    system.putAll(Map.of("os.name", os, "os.arch", "amd64", "java.io.tmpdir", "/tmp"));
    if (library != null) {
      system.setProperty("FDB_LIBRARY_PATH_FDB_C", library);
    }
    return ClientMissingException.nativeClientAdvice(new UnsatisfiedLinkError(reason), system, false);
  }

  @Test
  void linux_and_macos_each_get_their_own_advice() {
    assertThat(advice(NOT_FOUND, "Linux", null))
        .contains("foundationdb-clients", "libfdb_c.so", "LD_LIBRARY_PATH", "built for amd64");
    assertThat(advice(NOT_FOUND_ON_MACOS, "Mac OS X", null))
        .contains(".pkg", "-DFDB_LIBRARY_PATH_FDB_C=/usr/local/lib/libfdb_c.dylib", "JAVA_TOOL_OPTIONS")
        .doesNotContain("LD_LIBRARY_PATH");
  }

  @Test
  void a_library_path_that_did_not_load_is_named() {
    assertThat(advice(NOT_FOUND_ON_MACOS, "Mac OS X", "lib"))
        .contains("-DFDB_LIBRARY_PATH_FDB_C=lib ", "absolute path");
  }

  @Test
  void a_missing_symbol_is_explained_by_different_versions() {
    String reason = UNPACKED + UNPACKED + "undefined symbol: fdb_database_open_tenant";
    assertThat(List.of(advice(reason, "Linux", null), advice(reason, "Linux", "/opt/libfdb_c.so")))
        .allSatisfy(advice -> assertThat(advice).startsWith("fdb-java and libfdb_c are of different versions")
            .doesNotContain("install"));
  }

  /** The reasons are those that fdb-java, Java and glibc gave for each cause. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      UNPACKED + UNPACKED + "failed to map segment from shared object | not mounted with noexec",
      UNPACKED + "libfdb_c.so: wrong ELF class: ELFCLASS32 | Replace it with one for amd64",
      UNPACKED + "/opt/libfdb_c.so: invalid ELF header | libfdb_c.so is damaged",
      UNPACKED + "/opt/libfdb_c.so: file too short | libfdb_c.so is damaged",
      UNPACKED + "libgone.so: cannot open shared object file: No such file or directory | a system library",
      "Unknown or unsupported OS: freebsd | this fdb-java has no library for",
      "Embedded library jar:/lib/linux/aarch64/libfdb_java.so not found | this fdb-java has no library for",
      "Illegal native access from an unnamed module (file:/fdb-java.jar) | --enable-native-access=ALL-UNNAMED",
      "Could not initialize class com.apple.foundationdb.FDB | an earlier attempt"})
  void a_cause_that_installing_the_client_does_not_repair_gets_its_own_advice(String reason, String advice) {
    assertThat(advice(reason, "Linux", null)).contains(advice).doesNotContain("foundationdb-clients");
  }

  /** glibc translates its messages, but not the names in them. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "libfdb_c.so: Kann die Shared-Object-Datei nicht öffnen: Datei oder Verzeichnis nicht gefunden | install the",
      "libfdb_c.so: 共有オブジェクトファイルを開けません: そのようなファイルやディレクトリはありません | install the",
      "libfdb_c.so: falsche ELF-Klasse: ELFCLASS32 | libfdb_c.so is damaged",
      "/opt/fdb_client/libfdb_c.so: fichier trop court | libfdb_c.so is damaged",
      UNPACKED + "Fehler beim Mappen des Shared Objects | fdb-java unpacks a library",
      UNPACKED + "symbole indéfini : fdb_database_open_tenant | fdb-java and libfdb_c are of different versions",
      "libgone.so: Kann die Shared-Object-Datei nicht öffnen | repair the problem"})
  void the_advice_does_not_depend_on_the_language_of_the_linker(String reason, String advice) {
    assertThat(advice(UNPACKED + reason, "Linux", null)).startsWith(advice);
  }

  @Test
  void a_library_that_is_older_than_the_binding_is_not_blamed_on_the_settings() {
    FDBException error = new FDBException("This version of the FoundationDB Java binding is not supported by the "
        + "installed FoundationDB C library. The binding requires a library that supports API version 730, but the "
        + "installed library supports a maximum version of 710.", 2203);
    assertThat(FdbClient.refused(error, "settings")).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("maximum version of 710", "fdb-java and libfdb_c are of different versions")
        .hasMessageNotContaining("settings");
  }

  @Test
  void a_binding_that_is_older_than_the_api_version_is_named() {
    assertThat(FdbClient.bindingTooOld(730, new IllegalArgumentException("API version not supported (maximum 710)")))
        .hasMessageContainingAll("API version 730", "maximum 710", "use a newer fdb-java");
  }

  @Test
  void a_missing_class_of_another_library_is_not_blamed_on_the_binding() {
    NoClassDefFoundError error = new NoClassDefFoundError("org/slf4j/LoggerFactory");
    assertThatThrownBy(() -> {
      throw ClientMissingException.from(error, false);
    }).isSameAs(error);
  }

  @Test
  void a_missing_class_is_reported_as_a_missing_java_binding() {
    NoClassDefFoundError error = new NoClassDefFoundError("com/apple/foundationdb/FDB");
    assertThat(ClientMissingException.from(error, false)).hasCause(error)
        .hasMessageContaining("Java binding").hasMessageContaining("org.foundationdb:fdb-java");
  }

  @Test
  void a_missing_binding_on_the_module_path_is_reported_with_the_module_name() {
    NoClassDefFoundError error = new NoClassDefFoundError("com/apple/foundationdb/FDB");
    assertThat(ClientMissingException.from(error, true))
        .hasMessageContaining("module path").hasMessageContaining("--add-modules fdb.java");
  }

  @Test
  void a_failed_class_initialization_is_reported_as_a_missing_native_client() {
    NoClassDefFoundError error = new NoClassDefFoundError("Could not initialize class com.apple.foundationdb.FDB");
    assertThat(ClientMissingException.from(error, false)).hasMessageContaining("native client");
  }

  @Test
  void the_error_for_a_client_loaded_twice_advises_a_restart() {
    assertThat(FdbClient.refused(new FDBException("API version may be set only once", 2201), "settings"))
        .isInstanceOf(IllegalStateException.class).hasMessageContaining("start the process again");
    assertThat(FdbClient.refused(new FDBException("Invalid option", 2007), "settings"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("rejects settings: Invalid option (2007)");
  }

  @Test
  void a_linkage_error_without_a_message_is_still_explained() {
    assertThat(ClientMissingException.from(new UnsatisfiedLinkError(), false)).hasMessageContaining("native client");
  }
}
