package dev.rollcall.store.fdb;

import dev.rollcall.TestOutput;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A JUnit extension for the live cluster in {@code FDB_CLUSTER_FILE}. Each test gets its own key prefixes, which are
 * cleared afterwards. Without a cluster the tests are skipped, or fail under {@code -Pfdb}.
 */
public final class FdbCluster implements ExecutionCondition {
  private static final String FILE = System.getenv("FDB_CLUSTER_FILE");
  private static final List<Bytes> USED = new ArrayList<>();
  private static final Set<String> SAID = ConcurrentHashMap.newKeySet();

  /** Runs a test class once per available store. The constructor receives the store type as a {@link Place}. */
  @Target(ElementType.TYPE)
  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedClass
  @MethodSource("dev.rollcall.store.fdb.FdbCluster#places")
  @ExtendWith(PrefixCleanup.class)
  public @interface OrEmbedded {}

  /** The store implementation that a test runs on. */
  public enum Place {
    EMBEDDED, FOUNDATION_DB;

    /** Opens an empty store. */
    public Store open() {
      return this == EMBEDDED ? new MemoryStore() : freshStore();
    }
  }

  /** Clears the key prefixes that a test has used. */
  public static final class PrefixCleanup implements AfterEachCallback {
    @Override
    public void afterEach(ExtensionContext context) {
      empty();
    }
  }

  /** Returns the stores to test. The embedded store is always included, so every build runs these tests. */
  static List<Place> places() {
    ConditionEvaluationResult live = evaluate(FILE, Boolean.getBoolean("rollcall.fdb.required"));
    if (live.isDisabled()) {
      say("tests of any store on FoundationDB " + live.getReason().orElseThrow());
      return List.of(Place.EMBEDDED);
    }
    return List.of(Place.values());
  }

  /** Marks a test class or method that requires a live FoundationDB cluster. */
  @Target({ElementType.TYPE, ElementType.METHOD})
  @Retention(RetentionPolicy.RUNTIME)
  @ExtendWith({FdbCluster.class, PrefixCleanup.class})
  public @interface Needed {}

  /** Skips a test if there is no cluster, and prints the reason because Maven's log omits it. */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    ConditionEvaluationResult result = evaluate(FILE, Boolean.getBoolean("rollcall.fdb.required"));
    if (result.isDisabled()) {
      say(context.getDisplayName() + " " + result.getReason().orElseThrow());
    }
    return result;
  }

  static ConditionEvaluationResult evaluate(String clusterFile, boolean required) {
    if (clusterFile != null && !clusterFile.isBlank()) {
      return ConditionEvaluationResult.enabled("on the cluster of " + clusterFile);
    }
    if (required) {
      throw new IllegalStateException("-Pfdb asks for a live FoundationDB; set FDB_CLUSTER_FILE to its cluster file");
    }
    return ConditionEvaluationResult.disabled("not run: FDB_CLUSTER_FILE is not set, so there is no FoundationDB");
  }

  /** Prints the line unless it has already been printed. */
  public static void say(String line) {
    if (SAID.add(line)) {
      TestOutput.show(line);
    }
  }

  /** Returns the options for an empty store under a new prefix. */
  public static FdbOptions freshPlace() {
    return at(freshPrefix());
  }

  /** Returns an unused key prefix, which is cleared after the test. */
  public static synchronized Bytes freshPrefix() {
    Bytes prefix = Bytes.utf8("rollcall-test/" + UUID.randomUUID() + "/");
    USED.add(prefix);
    return prefix;
  }

  /** Returns the options for a store at this prefix of the live cluster. Also works in child processes. */
  public static FdbOptions at(Bytes prefix) {
    return FdbOptions.DEFAULT.withClusterFile(file()).withPrefix(prefix);
  }

  public static Path file() {
    return Path.of(FILE);
  }

  static Store freshStore() {
    return FdbStore.open(freshPlace());
  }

  private static synchronized void empty() {
    for (Bytes prefix : USED) {
      try (Store store = FdbStore.open(at(prefix))) {
        StoreFixture.commit(store, transaction -> transaction.clearRange(KeyRange.ALL));
      }
    }
    USED.clear();
  }
}
