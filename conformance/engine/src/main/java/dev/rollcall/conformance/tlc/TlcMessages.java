package dev.rollcall.conformance.tlc;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects the distinct messages of one or more runs. Each kind has its own limit, so that a specification that prints
 * in every state cannot displace a warning. Thread-safe.
 */
public final class TlcMessages implements Consumer<TlcMessage> {
  static final int MAX_PER_KIND = 50;

  private final Set<TlcMessage> kept = new LinkedHashSet<>();
  private final Map<TlcMessage.Kind, Integer> counts = new EnumMap<>(TlcMessage.Kind.class);
  private final Consumer<TlcMessage> listener;

  public TlcMessages() {
    this(message -> {});
  }

  /** Creates a collection that also passes each message that it keeps to a listener. */
  public TlcMessages(Consumer<TlcMessage> listener) {
    this.listener = listener;
  }

  @Override
  public synchronized void accept(TlcMessage message) {
    int count = counts.getOrDefault(message.kind(), 0);
    if (count > MAX_PER_KIND || kept.contains(message)) {
      return;
    }
    TlcMessage shown = count < MAX_PER_KIND ? message
        : new TlcMessage(message.kind(), "only the first " + MAX_PER_KIND + " distinct lines are shown");
    counts.put(message.kind(), count + 1);
    kept.add(shown);
    listener.accept(shown);
  }

  /** Returns the messages in the order of their first occurrence. */
  public synchronized List<TlcMessage> all() {
    return List.copyOf(kept);
  }

  public List<String> texts(TlcMessage.Kind kind) {
    return all().stream().filter(message -> message.kind() == kind).map(TlcMessage::text).toList();
  }
}
