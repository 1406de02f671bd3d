package dev.rollcall.tools.verify;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.MergeConflicts;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.conformance.report.GitHubActions;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.report.ReportPage;
import dev.rollcall.conformance.report.Summary;
import dev.rollcall.conformance.report.Timelines;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.TlcMessages;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.verify.RunPage;
import dev.rollcall.conformance.verify.SimulationStage;
import dev.rollcall.conformance.verify.Systems;
import dev.rollcall.conformance.verify.Verification;
import dev.rollcall.conformance.verify.VerifyOptions;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.accept.ProjectFiles;
import dev.rollcall.tools.accept.RemainingWork;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.GitHubLog;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.scratch.FdbStores;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "verify",
    customSynopsis = {
        "rollcall verify [--quick | --full | --deep] [OPTIONS] [NAME...]",
        "   or: rollcall verify membership --exec=COMMAND [OPTIONS]",
        "   or: rollcall verify --spec=FILE.tla [--exec=COMMAND] [OPTIONS]"},
    description = {
        "Runs all proofs, models, conformance checks and mutants.",
        "",
        "Proves and model-checks the TLA+ specification. Checks the implementation against every transition, and "
            + "replays TLC's traces on it. Plants bugs (mutants) in the specification and in the implementation, and "
            + "requires the checks to find each one. Then runs complete cluster members under faults, in virtual time.",
        "",
        "The default is the standard set of models; docs/performance.md has the run times. With --store fdb, it also "
            + "replays traces on a live FoundationDB: the committed witness traces, and a sample of the traces that "
            + "cover every transition.",
        "",
        "With names, it runs only the checks of those systems or models, and the verdict says what it left out.",
        "",
        "The results for Rollcall itself are cached, except for replays on FoundationDB. Editing a TLA+ comment does "
            + "not invalidate a result, unless the comment describes a witness. An exploration is also reused after an "
            + "edit that leaves its model's state graph and constants unchanged.",
        "",
        "With the name membership and --exec, it checks a port of the protocol to another language instead of the Java "
            + "code, without proofs or mutants. The port's results are never cached. See docs/traces-and-ports.md.",
        "",
        "With --spec FILE.tla, it checks your own specification, including for deadlocks, and exports its traces. With "
            + "--exec, it also checks your program against that specification. See docs/own-system.md."},
    footer = {
        "", "Machine-readable results: verdict.json and junit.xml in the output directory.",
        Rollcall.EXIT_CODES + " " + ExecOptions.EXIT_CODES,
        "", "Examples:",
        "  scripts/verify --quick membership",
        "  scripts/verify --watch Quick",
        "  scripts/verify --quick --accept",
        "  scripts/verify --store fdb",
        "  scripts/verify --quick membership --exec conformance/examples/membership.py",
        "  scripts/verify --spec Lock.tla --exec ./lock"})
final class VerifyCommand implements Callable<Integer> {
  static final class SetOption {
    @Option(names = "--quick", description = "Check only the small models. Use this for every change.")
    boolean quick;

    @Option(names = "--full",
        description = "Also check the largest models, such as three nodes with crashes, store outages and partitions "
            + "together. Takes many hours.")
    boolean full;

    @Option(names = "--deep",
        description = "Explore the implementation without TLC, in models that are too large for TLC. --minutes sets "
            + "the duration.")
    boolean deep;

    ModelSet models() {
      if (quick) {
        return ModelSet.QUICK;
      } else if (full) {
        return ModelSet.FULL;
      }
      return deep ? ModelSet.DEEP : ModelSet.STANDARD;
    }
  }

  @ArgGroup
  private SetOption set = new SetOption();

  @Mixin
  private ScopeOptions scope;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "60",
      description = "Duration of --deep (default: ${DEFAULT-VALUE}).")
  @Range("1..100000")
  private int minutes;

  @Option(names = "--fresh",
      description = "Ignore cached results. This is the default if the environment variable CI is set.")
  private boolean fresh;

  @Option(names = "--details",
      description = "Print every problem, a table for each kind of check, and more progress. If standard error is a "
          + "file, progress appears there every ten seconds instead of every two minutes.")
  private boolean details;

  @Option(names = "--fail-fast", negatable = true,
      description = "Stop as soon as the cause of a failure is known (default: only on a terminal).")
  private Boolean failFast;

  @Option(names = "--accept",
      description = "If all checks pass, rewrite and list the generated files, such as the witness traces and the "
          + "expected state counts (pins).")
  private boolean accept;

  @Option(names = "--watch",
      description = "Verify the quick set after each save, until Ctrl-C. Needs scripts/verify in a source checkout.")
  private boolean watch;

  @Mixin
  private Options.Seed random;

  @Mixin
  private StoreOptions store;

  @Option(names = "--every-transition",
      description = "Replay every transition of the small models on the store, which takes minutes on FoundationDB. "
          + "The default is a random sample that covers every action and every refusal.")
  private boolean everyTransition;

  @Mixin
  private Workspace workspace;

  @Mixin
  private ModuleVerification module;

  @Spec
  private CommandSpec command;

  /** TLC's warnings and output for a single module, which the verdict shows. */
  private final TlcMessages messages = new TlcMessages();

  /**
   * What a run verifies: Rollcall's own code, a port, or a single module.
   *
   * @param scope the scope that the verdict names if the checks do not finish
   * @param headline the properties that get their own line in the summary
   * @param model the single module's model; empty for a manifest
   */
  private record Subject(Verdict.ScopeRow scope, List<String> headline, Optional<TlcRun> model,
      StoreOptions.Checks<Verdict> checks) {}

  @Override
  public Integer call() throws Exception {
    Subject subject = chooseSubject();
    if (scope.wantsList()) {
      return ScopeOptions.printList(workspace.manifest());
    }
    refuseConflictingOptions(subject);
    refuseIgnoredOptions(subject);
    // The verification would resolve them too, but the manifest is needed before it starts.
    List<Path> resolved = accept ? workspace.conflicts().resolveGenerated() : List.of();
    resolved.forEach(file -> System.out.println("Resolved the conflicts in " + file));
    scope.requireIn(set.models(), workspace);
    if (set.deep) {
      return new DeepExploration(workspace, Production.systems()).run(scope.names(), Duration.ofMinutes(minutes));
    }
    FileChannel lock = workspace.lockOutput();
    try {
      discardPreviousResult(subject);
      return report(subject, MergeConflicts.naming(resolved, store.run(stores -> check(subject, stores))));
    } finally {
      lock.close();
    }
  }

  private Subject chooseSubject() {
    module.own.reportTo(messages);
    Optional<TlcRun> own = module.own.model(workspace.spec(),
        set.quick || set.full || set.deep || accept || watch || !store.isEmbedded(),
        "--quick, --full, --deep, --accept, --watch or --store fdb");
    if (!module.exec.isGiven()) {
      Options.refuse(command, "without --exec", "--exec-timeout", "--rare", "--strict-choices");
    }
    if (own.isPresent()) {
      return singleModule(own.get());
    }
    return module.exec.isGiven() ? port() : ownCode();
  }

  private Subject ownCode() {
    return new Subject(Verdict.ScopeRow.ALL, VerifyConsole.HEADLINE, Optional.empty(),
        stores -> verify(Production.systems(stores)));
  }

  private Subject port() {
    MembershipPort.requireApplicable(scope.names(), workspace);
    Options.refuse(command, "on a port", "--accept", "--deep", "--store", "--every-transition", "--rare",
        "--strict-choices");
    Verdict.ScopeRow program = new Verdict.ScopeRow(scope.names(), List.of(), module.exec.program());
    return new Subject(program, VerifyConsole.HEADLINE, Optional.empty(), stores -> {
      try (MembershipPort port = new MembershipPort(module.exec, workspace, module.own)) {
        return verify(port.systems());
      }
    });
  }

  private Subject singleModule(TlcRun model) {
    if (scope.wantsList() || !scope.names().isEmpty()) {
      throw new BadInputException("a single module has no systems or models to select; leave out names and --list");
    }
    return new Subject(Verdict.ScopeRow.ALL, List.of(), Optional.of(model),
        stores -> module.run(model, workspace, random.seed, () -> messagesOf(model)));
  }

  private void refuseConflictingOptions(Subject subject) {
    if (subject.model.isEmpty() && module.skipsExport()) {
      throw new BadInputException("--no-export needs --spec FILE.tla; this run replays the traces that it exports");
    } else if (watch && accept) {
      throw new BadInputException("--watch and --accept cannot be combined, because you should review a change before "
          + "you accept it");
    } else if (watch) {
      throw new BadInputException(
          "--watch compiles after each save, so it needs the sources: run scripts/verify --watch in a source checkout");
    } else if (set.deep && accept) {
      throw new BadInputException("--deep and --accept cannot be combined, because --deep does not check the "
          + "specification");
    }
  }

  private void refuseIgnoredOptions(Subject subject) {
    if (set.deep) {
      Options.refuse(command, "with --deep", "--store", "--every-transition", "--seed", "--traces");
    } else {
      Options.refuse(command, "without --deep", "--minutes");
    }
    if (subject.model.isPresent()) {
      Options.refuse(command, "with --spec FILE.tla", "--store", "--every-transition", "--seed", "--traces");
    } else {
      Options.refuse(command, "without --spec FILE.tla", "--max-states");
    }
  }

  /** An interrupted run must not leave the previous run's verdict or report behind. */
  private void discardPreviousResult(Subject subject) throws IOException {
    Verdict.unfinished(set.models().toString(), random.seed).withScope(subject.scope).write(verdictFile());
    ReportPage.delete(ReportCommand.page(workspace));
  }

  private Verdict check(Subject subject, Optional<FdbStores> stores) throws IOException, InterruptedException {
    String models = set.models().toString();
    try {
      return subject.checks.run(stores);
    } catch (BadSpecException | BadManifestException | BadInputException | UnreplayableTraceException e) {
      Checkout checkout = Checkout.of(subject.model.map(TlcRun::specDir).orElseGet(workspace::specDir));
      Verdict unreadable = Verdict.unreadable(models, random.seed, e.getMessage()).withScope(subject.scope)
          .with(checkout, Verdict.Answer.NONE)
          .withMessages(subject.model.map(this::messagesOf).orElse(List.of()));
      new Summary(unreadable, System.out).printMessages();
      publish(unreadable, subject.model);
      System.out.println("Report: " + RunPage.writeVerdict(workspace.outDir(), ReportCommand.page(workspace)));
      throw e;
    }
  }

  /** Prints and writes the verdict, and returns the exit code. */
  private int report(Subject subject, Verdict verdict) throws IOException {
    if (details) {
      // A run on a manifest has printed each problem in full when it found it.
      new Summary(subject.model.isEmpty() ? Timelines.omittedFromAnswer(verdict) : verdict, System.out).print();
    } else {
      new Summary(verdict, System.out).printBrief(subject.headline);
    }
    publish(verdict, subject.model);
    System.out.println("Details: " + verdictFile());
    ReportCommand.write(workspace, module.own, details && subject.model.isEmpty());
    return verdict.verified() ? Rollcall.VERIFIED : verdict.badInput() ? Rollcall.BAD_INPUT : Rollcall.VIOLATION;
  }

  private Verdict verify(Systems systems) throws IOException, InterruptedException {
    ModelSet models = set.models();
    VerifyOptions options = new VerifyOptions(
        workspace.specDir(), workspace.tracesDir(), workspace.outDir(), models, random.seed, workspace.threads(),
        Rollcall.COMMAND, failFast == null ? environment().operator().isInteractive() : failFast,
        fresh || environment().variables().containsKey("CI"), everyTransition);
    System.err.printf(Locale.ROOT, "Verifying the %s models of %s, %sseed %d%n", models, options.specDir(),
        scope.names().isEmpty() ? "" : "only " + String.join(", ", scope.names()) + ", ", random.seed);
    VerifyConsole console = new VerifyConsole(details);
    Verification verification = new Verification(options, systems, console::progress, console::problem)
        .limitedTo(scope.names())
        .cachingReplaysOn(StoreOptions.Kind.MEMORY.title())
        .reporting(console::passed)
        .alerting(console::failed)
        .advising(new Verification.Advice(acceptCommand(models), systems::javaClassOf,
            Production::withoutSpecMutant, List.of("membership", "migration")));
    CompiledSources.ofThisProcess().ifPresent(sources -> verification.watching(sources::edited));
    // The simulator's module depends on this one, so its stage is loaded as a service.
    ServiceLoader.load(SimulationStage.class).forEach(verification::simulating);
    ProjectFiles files = new ProjectFiles(workspace.specDir(), workspace.tracesDir());
    if (!workspace.isSpecGiven()) {
      files.requireAll(workspace.manifest(), !workspace.areTracesGiven());
    }
    List<MessageRow> newKinds = files.newKinds();
    Verdict verdict = accept ? accept(verification, files) : verification.run();
    return verdict.withMessages(Stream.concat(verdict.messages().stream(), newKinds.stream()).toList());
  }

  private Verdict accept(Verification verification, ProjectFiles files) throws IOException, InterruptedException {
    if (workspace.isSpecGiven() || !files.exist()) {
      return verification.accept();
    }
    Verdict verdict = verification.accept(() -> files.write(scope.names()));
    List<String> remaining = verdict.verified()
        ? RemainingWork.in(workspace.specDir(), Production.actions(Protocol.standard()).toList()) : List.of();
    if (remaining.isEmpty()) {
      return verdict;
    }
    String text = verdict.answer().text() + "\nStill to do by hand:\n  " + String.join("\n  ", remaining);
    return verdict.with(verdict.checkout(), new Verdict.Answer(verdict.answer().kind(), text, ""));
  }

  private List<MessageRow> messagesOf(TlcRun model) {
    return MessageRow.of(Map.of(model.model(), messages.all()));
  }

  private Path verdictFile() {
    return workspace.outDir().resolve("verdict.json");
  }

  private void publish(Verdict verdict, Optional<TlcRun> own) throws IOException {
    verdict.write(verdictFile());
    GitHubActions.report(verdict, own.map(TlcRun::specDir).orElseGet(workspace::specDir),
        own.map(model -> ModuleFiles.of(model.specDir(), model.rootModule())), environment().variables(),
        GitHubLog.commands());
  }

  private CommandEnvironment environment() {
    return Rollcall.environment(command);
  }

  /** Returns the command that accepts a change. If a model was named, it covers all models: one is not enough. */
  private String acceptCommand(ModelSet models) {
    boolean namesOnlySystems = Production.systems().byName().keySet().containsAll(scope.names());
    List<String> names = namesOnlySystems ? scope.names() : List.of();
    return workspace.acceptCommand(models) + names.stream().map(name -> " " + name).collect(Collectors.joining());
  }
}
