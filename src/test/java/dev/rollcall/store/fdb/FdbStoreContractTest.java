package dev.rollcall.store.fdb;

import dev.rollcall.store.Store;
import dev.rollcall.store.StoreContract;
import java.util.function.BiConsumer;

/** What every store must do, on a live FoundationDB. */
@FdbCluster.Needed
class FdbStoreContractTest extends StoreContract {

  @Override
  public Store newStore() {
    return FdbCluster.freshStore();
  }

  @Override
  public boolean speculates() {
    return true;
  }

  @Override
  public void withTwoClients(BiConsumer<Store, Store> test) {
    FdbOptions place = FdbCluster.freshPlace();
    try (Store store = FdbStore.open(place); Store other = FdbStore.open(place)) {
      test.accept(store, other);
    }
  }
}
