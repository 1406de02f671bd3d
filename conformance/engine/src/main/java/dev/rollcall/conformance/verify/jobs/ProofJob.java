package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.mutate.ProofMutants;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.prove.Inference;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.prove.Z3Library;
import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.prove.report.LeftProperties;
import dev.rollcall.conformance.prove.report.LeftProperties.Mismatch;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcMessages;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.verify.jobs.Problem.Kind;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.SetPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Proves a model's properties for all values of its constants, and cross-checks the proof with TLC. Stateless. */
public final class ProofJob {
  private static final int MAX_WORKERS = 4;

  private final RunFiles files;
  private final SetPolicy policy;
  private final String tool;

  /** @param tool the name of the command-line tool, for the commands that messages suggest */
  public ProofJob(RunFiles files, SetPolicy policy, String tool) {
    this.files = files;
    this.policy = policy;
    this.tool = tool;
  }

  /** Returns the location of Z3's classes, which identifies the Z3 version in cache keys. */
  public static String library() {
    return String.valueOf(ProofJob.class.getResource("/com/microsoft/z3/Context.class"));
  }

  /** Runs one proof. The worker count is capped, because more workers only add setup time. */
  public JobFindings.Proof run(Manifest.Proof entry, int workers, ProgressListener progress) throws IOException {
    TlcMessages messages = new TlcMessages();
    TlcRun run = entry.runIn(files.specDir()).withMessages(messages);
    Thread job = Thread.currentThread();
    try {
      Z3Library.require();
      Proof proof = Prover.prove(run, Math.min(workers, MAX_WORKERS), (done, all) -> {
        if (job.isInterrupted()) {
          throw new CancellationException(entry.name());
        }
        progress.onPhase("step " + done + " of " + all);
      });
      progress.onPhase("cross-checking with TLC");
      LeftProperties left = LeftProperties.inManifest(entry, run);
      Proof checked = CrossCheck.of(proof, run, left.unlisted(proof).isEmpty() ? policy.effort() : withFullBound());
      return finding(entry, checked, left.mismatches(checked), messages.all());
    } catch (UnprovableException e) {
      return unproved(entry, "", List.of(entry.name() + " cannot be proved: " + e.getMessage()));
    } catch (SpecErrorException e) {
      return unproved(entry, "", List.of(entry.name() + " cannot be proved: " + ModelCheck.describe(e.error())));
    } catch (LinkageError e) {
      return unproved(entry, Z3Library.explain(e), List.of());
    }
  }

  /** An unlisted property can pass only in a complete cross-check, and that must not depend on the model set. */
  private CrossCheck.Effort withFullBound() {
    return new CrossCheck.Effort(CrossCheck.BOUND, policy.effort().samples(), policy.effort().varied());
  }

  /** Checks that the proofs fail on spec mutants, which shows that they depend on the mutated guards. */
  public JobFindings.MutantProofs run(List<Manifest.Proof> proofs, List<Manifest.Mutant> mutants,
      ProgressListener progress) {
    AtomicInteger tried = new AtomicInteger();
    Consumer<ProofMutants.Result> report = result -> progress.onPhase(tried.incrementAndGet() + " tried");
    ProofMutants runner = new ProofMutants(files.specDir(), proofs, files.workDir().resolve("proofs"));
    try {
      Z3Library.require();
      // Use one worker, because other jobs run concurrently.
      return new JobFindings.MutantProofs(true, runner.runWithoutBaseline(mutants, 1, report).stream()
          .filter(result -> !result.passed())
          .map(result -> Kind.WEAK_SPEC.of(result.mutant().name(), "proof of mutant " + result.mutant().name() + ": "
              + result.finding() + "\nto see it again: " + tool + " mutants --prove "
              + result.mutant().name()))
          .toList());
    } catch (LinkageError e) {
      // Report no problem here, because the regular proof jobs already report that Z3 cannot be loaded.
      return new JobFindings.MutantProofs(false, List.of());
    }
  }

  private static JobFindings.Proof unproved(Manifest.Proof entry, String notRun, List<String> problems) {
    return new JobFindings.Proof(new Verdict.ProofRow(entry.name(), false, List.of(), 0, 0), notRun, List.of(),
        Kind.UNPROVED.of(entry.name(), problems));
  }

  private JobFindings.Proof finding(Manifest.Proof entry, Proof proof, List<Mismatch> mismatches,
      List<TlcMessage> messages) throws IOException {
    List<Problem> problems = new ArrayList<>();
    String command = tool + " prove " + entry.name();
    CrossCheck check = proof.crossCheck();
    check.write(entry, files.counterexamplesDir())
        .ifPresent(problem -> problems.add(
            SpecJobs.refuted(entry, check.outcome(), problem + "\nto see it again: " + command, files)));
    String advice = "\nto see it again: " + command
        + (Inference.mayHelp(proof) ? "\nto search for the missing invariants: " + command + " --infer" : "");
    List<Gap> gaps = GapReport.shown(entry, proof);
    for (Gap gap : gaps) {
      GapReport.write(entry, gap, files.counterexamplesDir(), command);
      String file = gap.counterexample().isEmpty() ? ""
          : OutputFiles.forTrace(files.counterexamplesDir().resolve(GapReport.fileName(entry, gap))).toString();
      // Only the first counterexample to induction is shown in full; later ones usually have the same cause.
      problems.add(check.failed() || !gap.equals(gaps.get(0))
          ? Kind.UNPROVED.of(entry.name(), GapReport.summary(entry, gap))
          : Kind.UNPROVED.of(entry.name(), GapReport.text(entry, GapReport.narrowed(gap,
              Tlc.read(entry.runIn(files.specDir())))) + (file.isEmpty() ? "" : "\ncounterexample: " + file) + advice)
              .withTrace(file));
    }
    for (Mismatch mismatch : mismatches) {
      Kind kind = mismatch.suggestsWaiver() ? Kind.UNPROVABLE : Kind.UNPROVED;
      problems.add(kind.of(entry.name(), mismatch.text()));
    }
    List<Verdict.ProvedProperty> properties = proof.properties().stream().map(property -> new Verdict.ProvedProperty(
        property.name(), property.status().name().toLowerCase(Locale.ROOT), property.reason())).toList();
    // Any timeout keeps the result out of the cache, because another run may get further.
    boolean isTimedOut =
        !check.failed() && check.instances().stream().anyMatch(run -> run.result().equals("timed_out"));
    Verdict.CrossCheckRow checked = new Verdict.CrossCheckRow(
        (isTimedOut ? CrossCheck.Result.TIMED_OUT : check.result()).name().toLowerCase(Locale.ROOT), check.states(),
        check.transitions(), check.summary(), check.details());
    boolean passed = proof.holds() && mismatches.isEmpty();
    return new JobFindings.Proof(new Verdict.ProofRow(entry.name(), passed, properties, proof.obligations(),
        proof.seconds() + check.seconds(), checked, proof.hypotheses()), "", messages,
        problems.stream().distinct().toList());
  }
}
