package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the errors for a missing Java binding or native client, and that the embedded store needs neither. */
class FdbClientMissingTest {
  private static final String FDB_JAVA = "fdb-java";
  private static final String LOCAL_ADVICE =
      ClientMissingException.nativeClientAdvice(System.getProperty("os.name"), null);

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
        none -> assertThat(output.subList(1, 3)).containsOnly("opened"),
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

  @Test
  void an_unsatisfied_link_error_is_reported_as_a_missing_native_client() {
    UnsatisfiedLinkError error = new UnsatisfiedLinkError("libfdb_c.so: cannot open shared object file");
    assertThat(ClientMissingException.from(error, false)).hasCause(error)
        .hasMessageContaining("native client").hasMessageContaining("cannot open shared object file")
        .hasMessageEndingWith(LOCAL_ADVICE);
  }

  @Test
  void linux_and_macos_each_get_their_own_advice() {
    assertThat(ClientMissingException.nativeClientAdvice("Linux", null))
        .contains("foundationdb-clients", "libfdb_c.so", "LD_LIBRARY_PATH");
    assertThat(ClientMissingException.nativeClientAdvice("Mac OS X", null))
        .contains(".pkg", "-DFDB_LIBRARY_PATH_FDB_C=/usr/local/lib/libfdb_c.dylib", "JAVA_TOOL_OPTIONS")
        .doesNotContain("LD_LIBRARY_PATH");
  }

  @Test
  void a_library_path_that_did_not_load_is_named() {
    assertThat(ClientMissingException.nativeClientAdvice("Mac OS X", "lib"))
        .contains("-DFDB_LIBRARY_PATH_FDB_C=lib ", "absolute path");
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
