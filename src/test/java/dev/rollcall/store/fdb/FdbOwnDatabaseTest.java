package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests applications that also use FoundationDB directly. Each runs in a child process. */
@FdbCluster.Needed
@Tag("slow")
class FdbOwnDatabaseTest {

  /** An application that starts the FoundationDB client before Rollcall does. */
  static final class First {
    private First() {}

    public static void main(String[] args) {
      FdbOptions options = FdbCluster.at(Bytes.utf8(args[0]));
      try (Database database = FDB.selectAPIVersion(710).open(FdbCluster.file().toString())) {
        try (Store store = FdbStore.open(database, FdbOptions.DEFAULT.withPrefix(Bytes.utf8(args[0])))) {
          StoreFixture.commit(store, t -> t.set(A, ONE));
        }
        byte[] key = Bytes.utf8(args[0]).concat(A).toByteArray();
        System.out.println("after the store: " + Bytes.of(database.run(t -> t.get(key).join())).toUtf8());
        try {
          FdbStore.open(options).close();
        } catch (IllegalStateException e) {
          System.out.println("refused: " + e.getMessage());
        }
        try (Store store = FdbStore.open(options.withNetwork(FdbNetwork.DEFAULT.withApiVersion(710)))) {
          System.out.println("beside it: " + StoreFixture.read(store, A).toUtf8());
        }
      }
    }
  }

  @Test
  void stores_reuse_a_foundationdb_client_that_the_application_has_already_started() throws Exception {
    try (ChildJvm child = ChildJvm.start(First.class, FdbCluster.freshPrefix().toUtf8())) {
      assertThat(child.finish()).containsExactly("after the store: one",
          "refused: the application has started FoundationDB's client with API version 710, and this store asks for "
              + "730: use FdbNetwork.withApiVersion(710), or open the store on the application's Database with "
              + "FdbStore.open(database, options)",
          "beside it: one");
    }
  }

  /** Sets TLS options before and after the network has started. */
  static final class Late {
    private Late() {}

    public static void main(String[] args) {
      FDB fdb = FDB.selectAPIVersion(730);
      NetworkSetup setup = new NetworkSetup(fdb.options(), false, Map.of(), System.out::println);
      Path missing = Path.of("missing.pem");
      FdbNetwork tls = FdbNetwork.DEFAULT
          .withTls(new FdbNetwork.Tls(missing, missing, Optional.of(missing), Optional.empty(), Optional.empty()));
      setup.apply(tls, false);
      System.out.println("starting");
      fdb.startNetwork();
      setup.apply(tls, false);
    }
  }

  @Test
  void setting_tls_options_logs_a_warning_only_if_the_foundationdb_network_has_already_started() throws Exception {
    try (ChildJvm child = ChildJvm.start(Late.class)) {
      assertThat(child.finish()).hasSize(2).startsWith("starting").last().asString()
          .contains("TLS configuration is ignored");
    }
  }

  /** Opens a store in two class loaders, as when a web application is deployed again. */
  public static final class Twice {
    private Twice() {}

    public static void main(String[] args) throws Exception {
      open(args[0]);
      List<URL> classes = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
        classes.add(new File(entry).toURI().toURL());
      }
      try (URLClassLoader again = new URLClassLoader(
          classes.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
        again.loadClass(Twice.class.getName()).getMethod("open", String.class).invoke(null, args[0]);
      }
    }

    public static void open(String prefix) {
      try (Store store = FdbStore.open(FdbCluster.at(Bytes.utf8(prefix)))) {
        StoreFixture.commit(store, t -> t.set(A, ONE));
        System.out.println("opened");
      } catch (IllegalStateException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  @Test
  void loading_the_client_in_a_second_class_loader_fails_with_advice_to_restart() throws Exception {
    try (ChildJvm child = ChildJvm.start(Twice.class, FdbCluster.freshPrefix().toUtf8())) {
      assertThat(child.finish()).hasSize(2).startsWith("opened").last().asString()
          .contains("another class loader", "start the process again");
    }
  }
}
