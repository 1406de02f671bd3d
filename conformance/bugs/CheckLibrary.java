import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Checks the library on the class path, for scripts/bugs. The arguments are the specification, the configuration, the
 * adapter class and a result file. Prints the engine's report, and writes {@code finding|size|seconds} to that file.
 * The size is the length of the counterexample, or the number of states if the library conforms.
 */
public final class CheckLibrary {
  public static void main(String[] args) throws Exception {
    Path spec = Path.of(args[0]);
    Path cfg = Path.of(args[1]);
    Class<?> adapter = Class.forName(args[2]);
    ExplorableSystem.Factory factory = AnnotatedSystem.of(() -> create(adapter));
    long start = System.nanoTime();
    Exploration found = Explorer.run(TlcRun.of(spec, cfg).withWorkers(1), factory, ExploreOptions.ALL);
    double seconds = (System.nanoTime() - start) / 1e9;
    String result;
    if (found.divergence().isPresent()) {
      System.out.println(found.divergence().get().text(""));
      Diverged diverged = found.divergence().get().diverged();
      result = finding(diverged) + "|" + (diverged.step() + (diverged.tried().isPresent() ? 1 : 0));
    } else {
      // Confirm the pass with check(), which also fails on errors in the model and on incomplete coverage.
      result = "conforms|" + Conformance.of(spec, cfg, factory).check().reached();
    }
    Files.writeString(Path.of(args[3]), String.format(Locale.ROOT, "%s|%.1f\n", result, seconds));
  }

  private static Object create(Class<?> adapter) {
    try {
      return adapter.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + adapter.getName(), e);
    }
  }

  private static String finding(Diverged diverged) {
    String action = diverged.tried().map(tried -> tried.action()).orElse(diverged.expected().action());
    return action + switch (diverged.kind()) {
      case REFUSED -> " is refused";
      case PERFORMED_THOUGH_DISABLED -> " is not refused";
      case CRASHED -> " throws " + diverged.details().crash().orElseThrow().getClass().getSimpleName();
      case STATE_DIFFERS -> diverged.details().differences().stream().flatMap(variable -> variable.parts().stream())
          .map(part -> part.path() + " is " + part.right() + ", not " + part.left())
          .collect(Collectors.joining("; ", ": ", ""));
      default -> ": " + diverged.kind();
    };
  }
}
