package dev.rollcall.conformance.tlc;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What to run: a root module with a configuration, and how. Immutable; every {@code with…} method returns a changed
 * copy.
 */
public final class TlcRun implements Cloneable {
  private final Path specDir;
  private String rootModule;
  private Path configFile;
  private Optional<Path> overlayDir = Optional.empty();
  private List<Path> libraries = List.of();
  private List<String> sets = List.of();
  private boolean checksProperties = true;
  private int workers = 1;
  private boolean checkDeadlock;
  private int fingerprint;
  private ProgressListener progress = seen -> {};
  private Optional<TransitionListener> transitions = Optional.empty();
  private Optional<List<String>> route = Optional.empty();
  private Optional<Duration> timeLimit = Optional.empty();
  private BooleanSupplier cancelled = () -> false;

  private TlcRun(Path specDir, String rootModule, Path configFile) {
    this.specDir = Objects.requireNonNull(specDir, "specDir");
    this.rootModule = Objects.requireNonNull(rootModule, "rootModule");
    this.configFile = Objects.requireNonNull(configFile, "configFile");
  }

  /**
   * A run with one worker and no limit, which checks for deadlocks only if the configuration says so.
   *
   * @param specDir directory of the modules
   * @param rootModule name of the root module, without {@code .tla}
   * @param configFile the {@code .cfg} file
   */
  public static TlcRun of(Path specDir, String rootModule, Path configFile) {
    return new TlcRun(specDir, rootModule, configFile);
  }

  /** The same for a root module that is named by its file. */
  public static TlcRun of(Path module, Path configFile) {
    Path file = module.toAbsolutePath();
    return new TlcRun(file.resolveSibling(""), nameOf(file, ".tla"), configFile);
  }

  private static String nameOf(Path file, String suffix) {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name;
  }

  private TlcRun with(Consumer<TlcRun> change) {
    try {
      TlcRun copy = (TlcRun) clone();
      change.accept(copy);
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /** With a directory that is searched before all others, for mutated modules. */
  public TlcRun withOverlay(Path directory) {
    return with(run -> run.overlayDir = Optional.of(directory));
  }

  /**
   * With directories or jars that are searched last, in this order, for modules that others provide: {@code .tla} files at
   * their top. Java classes there that override operators, as CommunityModules has, are used too, except in a distributed
   * run, where the definitions in TLA+ count.
   */
  public TlcRun withLibrary(Path... directoriesAndJars) {
    List<Path> all = List.of(directoriesAndJars);
    return with(run -> run.libraries = all);
  }

  public TlcRun withRootModule(String name) {
    return with(run -> run.rootModule = name);
  }

  public TlcRun withConfigFile(Path file) {
    return with(run -> run.configFile = file);
  }

  /**
   * With expressions of constants, such as {@code 0..N-1}, that are evaluated with the spec; see {@link
   * SpecInfo#constants}.
   */
  public TlcRun withSets(Collection<String> expressions) {
    List<String> all = List.copyOf(expressions);
    return with(run -> run.sets = all);
  }

  /** For its behaviours alone, also those that come after a violation: the configuration's properties are not checked. */
  public TlcRun withoutProperties() {
    return with(run -> run.checksProperties = false);
  }

  /**
   * With this many worker threads of TLC. With 1 a run is deterministic to the byte: breadth-first order, a shortest
   * counterexample, the same one each time. With more, counts stay the same for a model that passes, but which
   * counterexample is found (and its length) may differ.
   */
  public TlcRun withWorkers(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("workers must be at least 1, not " + count);
    }
    return with(run -> run.workers = count);
  }

  /**
   * Sets whether a state without successor is an error. {@code CHECK_DEADLOCK} in the configuration comes first.
   */
  public TlcRun withDeadlockCheck(boolean check) {
    return with(run -> run.checkDeadlock = check);
  }

  /**
   * With this polynomial behind the fingerprints of states, 0 to 130; the identities of states compare between two runs
   * only if it is the same.
   */
  public TlcRun withFingerprint(int index) {
    return with(run -> run.fingerprint = index);
  }

  /** The listener is called about once a second. */
  public TlcRun withProgress(ProgressListener listener) {
    return with(run -> run.progress = listener);
  }

  public TlcRun withTransitions(TransitionListener listener) {
    return with(run -> run.transitions = Optional.of(listener));
  }

  /**
   * For {@link Tlc#check} to take only these steps, each as {@link ActionLabel#step} writes it, instead of searching. A
   * violation that it finds is one of the spec, also of a temporal property; a pass says nothing about other
   * behaviours.
   */
  public TlcRun along(List<String> steps) {
    List<String> all = List.copyOf(steps);
    return with(run -> run.route = Optional.of(all));
  }

  /** After this time the run ends as {@link Outcome.TimedOut}. */
  public TlcRun withTimeLimit(Duration limit) {
    return with(run -> run.timeLimit = Optional.of(limit));
  }

  /** Asked a few times a second; true ends the run as {@link Outcome.Cancelled}. */
  public TlcRun withCancellation(BooleanSupplier asked) {
    return with(run -> run.cancelled = asked);
  }

  public Path specDir() {
    return specDir;
  }

  public String rootModule() {
    return rootModule;
  }

  public Path configFile() {
    return configFile;
  }

  /** What the model is called: the name of its configuration. */
  public String model() {
    return nameOf(configFile, ".cfg");
  }

  public Optional<Path> overlayDir() {
    return overlayDir;
  }

  public List<Path> libraries() {
    return libraries;
  }

  public List<String> sets() {
    return sets;
  }

  public boolean checksProperties() {
    return checksProperties;
  }

  public int workers() {
    return workers;
  }

  public boolean checkDeadlock() {
    return checkDeadlock;
  }

  public int fingerprint() {
    return fingerprint;
  }

  public ProgressListener progress() {
    return progress;
  }

  public Optional<TransitionListener> transitions() {
    return transitions;
  }

  public Optional<List<String>> route() {
    return route;
  }

  public Optional<Duration> timeLimit() {
    return timeLimit;
  }

  public BooleanSupplier cancelled() {
    return cancelled;
  }
}
