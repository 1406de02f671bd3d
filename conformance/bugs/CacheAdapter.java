import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

/** Maps a Guava cache to the actions and variables of Cache.tla. */
public class CacheAdapter {
  private final Cache<String, String> cache = CacheBuilder.newBuilder().build();
  @SpecVariable String given = "none";
  @SpecVariable String result = "none";

  @SpecAction void load(@In("Keys") String k, @In("Values") String v) throws Exception {
    call(() -> cache.get(k, () -> v));
  }
  @SpecAction void remove(@In("Keys") String k) throws Exception { call(() -> cache.asMap().remove(k)); }
  @SpecAction void remap(@In("Methods") String method, @In("Keys") String k, @In("Outcomes") String outcome)
      throws Exception {
    BiFunction<String, String, String> f = (key, old) -> {
      given = String.valueOf(old);
      if (outcome.equals("throws")) {
        throw new ArithmeticException();
      }
      return outcome.equals("null") ? null : outcome;
    };
    call(() -> method.equals("compute") ? cache.asMap().compute(k, f) : cache.asMap().computeIfPresent(k, f));
  }

  @SpecVariable String entries(@In("Keys") String k) { return String.valueOf(cache.getIfPresent(k)); }
  @SpecVariable long size() { return cache.size(); }

  private void call(Callable<String> step) throws Exception {
    given = "none";
    try {
      result = String.valueOf(step.call());
    } catch (ArithmeticException e) {
      result = "throws";
    }
  }
}
