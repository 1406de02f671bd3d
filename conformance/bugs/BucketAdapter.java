import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;

/** Maps a Bucket4j bucket on a virtual clock to the actions and variables of Bucket.tla. */
public class BucketAdapter implements TimeMeter {
  private long nanos;
  private final Bucket bucket = Bucket.builder().withCustomTimePrecision(this)
      .addLimit(Bandwidth.builder().capacity(3).refillGreedy(1, Duration.ofSeconds(1)).build()).build();

  @Override public long currentTimeNanos() { return nanos; }
  @Override public boolean isWallClockBased() { return false; }

  @SpecAction(refusal = "too few tokens") boolean tryConsume(@In("1..2") int n) { return bucket.tryConsume(n); }
  @SpecAction void consumeAsMuchAsPossible() { bucket.tryConsumeAsMuchAsPossible(); }
  @SpecAction void consumeIgnoringLimits(@In("1..2") int n) { bucket.consumeIgnoringRateLimits(n); }
  @SpecAction void addTokens(@In("1..2") int n) { bucket.addTokens(n); }
  @SpecAction void tick() { nanos += Duration.ofSeconds(1).toNanos(); }

  @SpecVariable long tokens() { return bucket.getAvailableTokens(); }
}
