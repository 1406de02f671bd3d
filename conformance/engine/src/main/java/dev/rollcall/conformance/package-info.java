/**
 * Checks an implementation against its TLA+ specification. Start at {@link dev.rollcall.conformance.Conformance}.
 *
 * <h2>Supported API</h2>
 *
 * <p>Programs may rely on the types below and on their public nested types. The list includes every public type that
 * they permit or use in a signature. If a release changes one of them incompatibly, its changelog has the upgrade step.
 * <b>Every other type is internal</b>, even if it is public, and may change or disappear in any release.
 *
 * <ul>
 *   <li>{@link dev.rollcall.conformance}: Conformance, ConformanceTests, Proofs
 *   <li>{@link dev.rollcall.conformance.adopt}: AnnotatedSystem, In, MayDiffer, SpecAction, SpecDomain, SpecInit,
 *       SpecInvariant, SpecParam, SpecState, SpecStore, SpecVariable, StoreFailures, Unobserved, Wanted
 *   <li>{@link dev.rollcall.conformance.exec}: ChildProcess
 *   <li>{@link dev.rollcall.conformance.explore}: Check, ChoiceCounts, ClosedExplorer.Options, ClosedModel,
 *       EffectCoverage, ExplorableSystem, Exploration, ExploreOptions, Explorer, GraphDigest, ReplayedSystem,
 *       StoreFault, Variant
 *   <li>{@link dev.rollcall.conformance.model}: Manifest, ModelCheck.Result, ModelSet, Pin
 *   <li>{@link dev.rollcall.conformance.prove}: CrossCheck, Inference, Proof
 *   <li>{@link dev.rollcall.conformance.replay}: ActionCoverage, ActionInstance, Difference, DivergenceReport,
 *       PrefixShrinker.Failure, ReplayResult, Replayer, StepCheck.Mismatch, StepRequest, StepResult,
 *       SystemUnderTest, UnreplayableTraceException
 *   <li>{@link dev.rollcall.conformance.tlc}: ActionLabel, CheckResult, ConfigFile, Evaluator.Conjunct,
 *       Evaluator.FalseConjunct, Expression.Place, Outcome, ProgressListener, RunStats, SpecInfo, StateHandle,
 *       TlcMessage, TlcRun, Transition, TransitionListener
 *   <li>{@link dev.rollcall.conformance.trace}: ItfLimits, ItfOptions, Nondeterminism, Trace, TraceHeader,
 *       TraceSource, TraceState, TraceStream, Value, VariableMap
 *   <li>{@link dev.rollcall.conformance.validate}: Rejection, TraceValidator, Validation
 * </ul>
 */
package dev.rollcall.conformance;
