package dev.rollcall.runtime.detect;

import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the data for a heartbeat or probe poll in one round trip. In a small cluster, it reads the data of all nodes.
 * In a large cluster, the needed keys depend on earlier reads, but seldom change. So each poll prefetches the previous
 * poll's keys, even if that poll timed out. Not thread-safe.
 */
final class PollReads {
  private final MemberContext member;
  private final Set<Bytes> keys = new LinkedHashSet<>();
  private final Map<KeyRange, Integer> ranges = new LinkedHashMap<>();

  PollReads(MemberContext member) {
    this.member = member;
  }

  /** @param more declares further reads for the same round trip */
  <T> T poll(ReadView snapshot, Consumer<ReadSet> more, Function<ReadView, T> poll) {
    Keys all = member.node.keys();
    snapshot.prefetch(more.andThen(reads -> {
      Reads.failureVotes(reads, all, member.process());
      reads.key(all.node(member.self));
      reads.key(all.primary());
      keys.forEach(reads::key);
      ranges.forEach(reads::range);
    }));
    keys.clear();
    ranges.clear();
    return poll.apply(Reads.isSmallCluster(member.process()) ? snapshot : new Recording(snapshot));
  }

  private final class Recording implements ReadView, ReadSet {
    private final ReadView view;

    Recording(ReadView view) {
      this.view = view;
    }

    @Override
    public void key(Bytes key) {
      keys.add(key);
    }

    @Override
    public void range(KeyRange range, int limit) {
      ranges.merge(range, limit, (a, b) -> a == UNLIMITED || b == UNLIMITED ? UNLIMITED : Math.max(a, b));
    }

    @Override
    public @Nullable Bytes get(Bytes key) {
      key(key);
      return view.get(key);
    }

    @Override
    public List<@Nullable Bytes> getAll(List<Bytes> wanted) {
      keys.addAll(wanted);
      return view.getAll(wanted);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      range(range, limit);
      return view.getRange(range, limit, reverse);
    }

    @Override
    public void prefetch(Consumer<ReadSet> wanted) {
      view.prefetch(reads -> {
        wanted.accept(this);
        wanted.accept(reads);
      });
    }
  }
}
