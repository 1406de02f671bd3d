package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the tasks which share the failure detector's poll declare all their reads. An undeclared read costs a
 * round trip. If it hangs, the detector cannot tell that it must poll alone, and may never replace a dead primary.
 */
class SharedPollReadsTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId SHARD = ActorId.of("shard");
  private static final ActorId REPORTS = ActorId.of("reports");
  private static final Duration TWO_LEASES = ManualMember.CONFIG.leaseDuration().multipliedBy(2);

  private final MemoryStore store = new MemoryStore();
  private final Set<String> readInPolls = new HashSet<>();
  private final Set<String> undeclared = new HashSet<>();

  @Test
  void a_poll_reads_only_the_keys_that_it_has_prefetched() {
    ManualMember primary = new ManualMember("n1", recording(), new RecordingLogger(),
        all -> Environments.withOptions(all, options -> options.withRequiredActors(List.of(SHARD))));
    ManualMember leader = new ManualMember("n2", store);
    ManualMember.join(primary, leader);
    leader.advanceUntilDone(leader.driver().election(REPORTS.value()).campaign());
    primary.driver().election(REPORTS.value()).campaign();
    ManualMember.advance(TWO_LEASES, primary, leader);

    // After any release, a waiter also reads the holders of its elections.
    leader.advanceUntilDone(leader.driver().election("other").campaign());
    leader.advanceUntilDone(leader.driver().election("other").resign());
    ManualMember.advance(TWO_LEASES, primary, leader);

    Keys elections = KEYS.elections();
    assertThat(readInPolls).as("the reads of the other tasks").containsAll(
        Stream.of(KEYS.viewNumber(), KEYS.actors().hosts().begin(), elections.actors().vacancies(),
            elections.actors().placement(REPORTS)).map(Keys::describe).toList());
    assertThat(undeclared).isEmpty();
  }

  private Store recording() {
    return new ForwardingStore(store) {
      @Override
      protected Transaction wrap(Transaction transaction) {
        return new RecordingTransaction(transaction);
      }
    };
  }

  private final class RecordingTransaction extends ForwardingTransaction implements ReadSet {
    private final List<KeyRange> declared = new ArrayList<>();
    private final boolean isPoll = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames -> frames.anyMatch(frame -> frame.getDeclaringClass() == FailureDetection.class));

    RecordingTransaction(Transaction transaction) {
      super(transaction);
    }

    @Override
    public void key(Bytes key) {
      declared.add(KeyRange.single(key));
    }

    @Override
    public void range(KeyRange range, int limit) {
      declared.add(range);
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      if (declared.isEmpty()) {
        reads.accept(this);
      }
      view.prefetch(reads);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      read(key);
      return view.get(key);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      keys.forEach(this::read);
      return view.getAll(keys);
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      read(range.begin());
      return view.getRange(range, limit, reverse);
    }

    private void read(Bytes key) {
      if (isPoll) {
        readInPolls.add(Keys.describe(key));
        if (declared.stream().noneMatch(range -> range.contains(key))) {
          undeclared.add(Keys.describe(key));
        }
      }
    }
  }
}
