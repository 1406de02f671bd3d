package dev.rollcall.store.fdb;

import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.Range;
import com.apple.foundationdb.Transaction;
import com.apple.foundationdb.directory.DirectoryLayer;
import com.apple.foundationdb.directory.DirectorySubspace;
import com.apple.foundationdb.directory.NoSuchDirectoryException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.StoreLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Adds and strips the prefix under which a store keeps its keys in FoundationDB. Immutable. */
final class KeyPrefix {
  private static final int DIRECTORY_RETRIES = 20;

  private final byte[] prefix;

  KeyPrefix(byte[] prefix) {
    this.prefix = prefix;
  }

  /**
   * Returns the prefix of all keys at the location in the options. Creates a missing directory, if the options say so.
   *
   * @throws DirectoryMissingException if the directory does not exist and must not be created
   * @throws dev.rollcall.store.StoreUnavailableException if a directory could not be opened in time
   */
  static KeyPrefix of(Connection connection, FdbOptions options) {
    return new KeyPrefix(options.location() instanceof FdbOptions.Directory directory
        ? open(connection, directory, options) : ((FdbOptions.Prefix) options.location()).bytes().toByteArray());
  }

  private static byte[] open(Connection connection, FdbOptions.Directory directory, FdbOptions options) {
    // The client retries on a locked database, and would then report only its timeout.
    AtomicReference<@Nullable FDBException> locked = new AtomicReference<>();
    try {
      return connection.call(options.timeout(), transaction -> {
        transaction.options().setRetryLimit(DIRECTORY_RETRIES);
        transaction.options().setSizeLimit(StoreLimits.TRANSACTION_BYTES);
        try {
          return connection.await(open(transaction, directory)).join().pack();
        } catch (CompletionException e) {
          if (e.getCause() instanceof FDBException error && error.getCode() == FdbErrors.DATABASE_LOCKED.code()) {
            locked.set(error);
          }
          throw e;
        }
      });
    } catch (NoSuchDirectoryException e) {
      throw new DirectoryMissingException(directory.path(), options.clusterFile());
    } catch (FDBException e) {
      throw FdbErrors.ofRead(Objects.requireNonNullElse(locked.get(), e),
          "opening directory " + directory.path() + " with " + connection.description());
    }
  }

  private static CompletableFuture<DirectorySubspace> open(Transaction transaction, FdbOptions.Directory directory) {
    DirectoryLayer layer = DirectoryLayer.getDefault();
    return directory.created()
        ? layer.createOrOpen(transaction, directory.path()) : layer.open(transaction, directory.path());
  }

  byte[] in(Bytes key) {
    byte[] absolute = Arrays.copyOf(prefix, prefix.length + key.length());
    key.copyTo(absolute, prefix.length);
    return absolute;
  }

  Range in(KeyRange range) {
    return new Range(in(range.begin()), in(range.end()));
  }

  int length() {
    return prefix.length;
  }

  List<KeyValue> out(List<com.apple.foundationdb.KeyValue> entries) {
    return entries.stream().map(entry -> {
      byte[] key = entry.getKey();
      return new KeyValue(Bytes.of(Arrays.copyOfRange(key, prefix.length, key.length)), Bytes.of(entry.getValue()));
    }).toList();
  }
}
