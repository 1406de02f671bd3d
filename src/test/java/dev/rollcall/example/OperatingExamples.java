package dev.rollcall.example;

import dev.rollcall.store.fdb.FdbNetwork;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.util.Optional;

/** The TLS example of docs/deploying.md. */
final class OperatingExamples {
  private OperatingExamples() {}

  static FdbStore open() {
    FdbNetwork.Tls tls = new FdbNetwork.Tls(Path.of("/etc/rollcall/node.pem"), Path.of("/etc/rollcall/node.key"),
        Optional.of(Path.of("/etc/rollcall/ca.pem")), Optional.of("Check.Valid=1,S.O=Example"), Optional.empty());
    FdbStore store = FdbStore.open(FdbOptions.DEFAULT
        .withClusterFile(Path.of("/var/lib/orders/fdb.cluster"))
        .withNetwork(FdbNetwork.DEFAULT.withTls(tls)));
    return store;
  }
}
