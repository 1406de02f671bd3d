package dev.rollcall.conformance;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.prove.GapReport;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.prove.Z3Library;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The assertion that a TLA+ specification keeps its properties for any values of its constants, so for any number of
 * clients or nodes. TLC cross-checks each proof with the same two files. It needs Z3: add {@code tools.aqua:z3-turnkey}
 * as a test dependency.
 *
 * <pre>{@code
 * Proofs.prove(Path.of("spec/FencedLock.tla"), Path.of("spec/FencedLock.cfg")); }</pre>
 */
public final class Proofs {
  private Proofs() {}

  /** Z3 is not on the class path, or does not run on this machine. */
  public static final class MissingProverException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MissingProverException(LinkageError cause) {
      super("proofs need Z3, but " + Z3Library.explain(cause), cause);
    }
  }

  /**
   * Proves the INVARIANTS and PROPERTIES of a configuration, and prints what is proved, what only TLC can show, and how
   * far TLC got.
   *
   * @param spec the root module, {@code Name.tla}
   * @param cfg the TLC configuration; its bounds apply only to the cross-check
   * @throws AssertionError if a property does not follow from the invariants, or the cross-check finds a violation or
   *     an error; shows the steps that lead there
   * @throws Prover.UnprovableException if the specification uses what the prover does not know
   * @throws MissingProverException if Z3 is not on the class path or cannot be loaded
   */
  public static Proof prove(Path spec, Path cfg) {
    TlcRun run = TlcRun.of(spec, cfg);
    Proof proof = prove(run, Runtime.getRuntime().availableProcessors(), (done, all) -> {});
    Manifest.Proof entry = new Manifest.Proof(run.rootModule(), run.rootModule(), cfg.toString(), ModelSet.QUICK);
    if (!proof.holds()) {
      throw new AssertionError(Stream.concat(proof.crossCheck().problem(entry).stream(),
          proof.gaps().stream().map(gap -> GapReport.text(entry, gap))).distinct().collect(Collectors.joining("\n\n")));
    } else if (proof.properties().stream().noneMatch(property -> property.status() == Proof.Status.PROVED)) {
      throw new AssertionError(run.rootModule() + ": nothing is proved. " + proof.text());
    }
    System.out.println(run.rootModule() + ": " + proof.text());
    return proof;
  }

  /**
   * The same without judging the result.
   *
   * @param run its time limit, if it has one, is that of the cross-check
   * @param workers how many threads take part
   * @param progress gets the number of steps that are done, and of all
   */
  public static Proof prove(TlcRun run, int workers, BiConsumer<Integer, Integer> progress) {
    try {
      Z3Library.require();
      return CrossCheck.of(Prover.prove(run, workers, progress), run, CrossCheck.BOUND);
    } catch (LinkageError e) {
      throw new MissingProverException(e);
    }
  }
}
