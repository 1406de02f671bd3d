package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.Bytes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FdbClientStatusTest {
  private final FakeDatabase database = new FakeDatabase();

  @Test
  void the_report_of_the_client_is_returned_as_text() {
    database.clientStatus = () -> CompletableFuture.completedFuture(Bytes.utf8("{}").toByteArray());
    assertThat(database.store().clientStatus()).contains("{}");
  }

  @Test
  void a_binding_without_the_method_gives_no_report() {
    database.clientStatus = () -> {
      throw new NoSuchMethodError("getClientStatus");
    };
    assertThat(database.store().clientStatus()).isEmpty();
  }

  @Test
  void a_native_client_without_the_function_gives_no_report() {
    database.clientStatus = () -> CompletableFuture.failedFuture(new FDBException("Operation is not supported", 2108));
    assertThat(database.store().clientStatus()).isEmpty();
  }

  @Test
  void a_closed_database_gives_no_report() {
    database.clientStatus = () -> {
      throw new IllegalStateException("Cannot access closed object");
    };
    assertThat(database.store().clientStatus()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_client_that_never_answers_gives_no_report() {
    assertThat(database.store().clientStatus()).isEmpty();
  }
}
