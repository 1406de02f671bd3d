package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who uses FoundationDB must install two things, and is told which is missing; nobody else needs either. */
class FdbClientMissingTest {
  private static final String FDB_JAVA = "fdb-java";

  /** Tries both stores in a process of its own. */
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
  void withoutTheBindingTheEmbeddedStoreWorksAndTheOtherNamesTheDependency() throws Exception {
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

  /** A machine that has the native client where the system looks for libraries opens the store even so. */
  @Test
  void withoutTheNativeClientItIsNamed() throws Exception {
    List<String> output;
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("LD_LIBRARY_PATH", "no-such-directory"))) {
      output = child.finish();
    }
    assertThat(output).hasSizeGreaterThanOrEqualTo(3).contains("memory: value");
    List<String> told = output.stream().filter(line -> line.startsWith("missing: ")).toList();
    assertThat(told).satisfiesAnyOf(
        none -> assertThat(output.subList(1, 3)).containsOnly("opened"),
        both -> assertThat(both).hasSize(2).allSatisfy(line -> assertThat(line)
            .startsWith("missing: FoundationDB's native client cannot be loaded")
            .contains("foundationdb-clients", "libfdb_c.so", "LD_LIBRARY_PATH")));
  }

  /** The binding chooses its library by this property. */
  @Test
  void when_the_system_is_windows_then_the_message_says_that_there_is_no_library() throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("JAVA_TOOL_OPTIONS", "-Dos.name=Windows"))) {
      assertThat(child.finish()).filteredOn(line -> line.startsWith("missing: ")).hasSize(2)
          .allSatisfy(line -> assertThat(line).contains("no library for Windows").doesNotContain("libfdb_c.so"));
    }
  }

  @Test
  void anUnsatisfiedLinkIsTheNativeClients() {
    UnsatisfiedLinkError error = new UnsatisfiedLinkError("libfdb_c.so: cannot open shared object file");
    assertThat(ClientMissingException.from(error, false)).hasCause(error)
        .hasMessageContaining("native client").hasMessageContaining("cannot open shared object file")
        .hasMessageContaining("foundationdb-clients");
  }

  @Test
  void aClassThatIsNotThereIsTheBindings() {
    NoClassDefFoundError error = new NoClassDefFoundError("com/apple/foundationdb/FDB");
    assertThat(ClientMissingException.from(error, false)).hasCause(error)
        .hasMessageContaining("Java binding").hasMessageContaining("org.foundationdb:fdb-java");
  }

  @Test
  void when_a_modular_application_lacks_the_binding_then_the_module_is_named() {
    NoClassDefFoundError error = new NoClassDefFoundError("com/apple/foundationdb/FDB");
    assertThat(ClientMissingException.from(error, true))
        .hasMessageContaining("module path").hasMessageContaining("--add-modules fdb.java");
  }

  @Test
  void aClassThatFailedToStartBeforeIsStillTheNativeClients() {
    NoClassDefFoundError error = new NoClassDefFoundError("Could not initialize class com.apple.foundationdb.FDB");
    assertThat(ClientMissingException.from(error, false)).hasMessageContaining("native client");
  }

  @Test
  void when_another_class_loader_has_loaded_the_client_then_the_message_says_what_to_do() {
    assertThat(FdbClient.refused(new FDBException("API version may be set only once", 2201), "settings"))
        .isInstanceOf(IllegalStateException.class).hasMessageContaining("start the process again");
    assertThat(FdbClient.refused(new FDBException("Invalid option", 2007), "settings"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("rejects settings: Invalid option (2007)");
  }

  @Test
  void anErrorWithoutAMessageIsToldEvenSo() {
    assertThat(ClientMissingException.from(new UnsatisfiedLinkError(), false)).hasMessageContaining("native client");
  }
}
