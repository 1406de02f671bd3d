<?xml version="1.0" encoding="UTF-8"?>
<!-- What SpotBugs finds and is left as it is, each with the reason. -->
<FindBugsFilter>
  <!-- Sets that are given away are NodeSets or unmodifiable, which SpotBugs cannot see. -->
  <Match><Bug pattern="EI_EXPOSE_REP"/><Class name="~dev\.rollcall\.(Electorate|MembershipView)"/></Match>
  <!-- Collaborators, which are there to be shared, not data. -->
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.protocol\.(Attempt|ChangeWatch\$Seen|NodeContext|Protocol)"/>
  </Match>
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.migration\.(ActorActions|ActorAttempt|Arrivals\$Seen|MigrationQueue|StepGroup\$\w+|VacantActors)"/>
  </Match>
  <!-- The parts of one member, which share each other. No package of theirs is exported. -->
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.runtime\.(loop|ownership|dispatch|core|view|detect|primary|actors|election|membership|observer)\..*"/>
  </Match>
  <!-- A wrapper keeps the object that it forwards to. -->
  <Match><Bug pattern="EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.store\.forwarding\..*"/></Match>
  <!-- A test shares its stores, members and links with the kit. -->
  <Match><Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.testkit\..*"/></Match>
  <!-- What one transaction has read; its own package adds to it what the transaction writes. -->
  <Match><Bug pattern="EI_EXPOSE_REP"/><Class name="dev.rollcall.protocol.schema.Registry"/></Match>
  <!-- Nobody depends on the tools' classes but the tools, which pass each other the very objects. -->
  <Match><Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.(conformance|tools)\..*"/></Match>

  <!-- The parts of a member run on the member's thread only; what others may read is volatile or atomic there. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="~dev\.rollcall\.runtime\.\w+\.(MemberContext|LeaveTask\$Drain|ViewSync|ReliableExecutor|ActivationTask|AvailabilityTask|BalanceTask|ElectionTask|FailureDetection|MigrationTask|PendingRequests\$Request|PrimaryElection|SelfCheck|WaitingActors|WatchSignal)"/>
  </Match>
  <!-- One thread at a time uses the first two; the owner's lock guards the table. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE"/>
    <Class name="~dev\.rollcall\.runtime\.(MemberBuilder|MemberDriver|ownership\.OwnershipTable)"/>
  </Match>
  <!-- FdbClient's lock guards the number of users. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/><Class name="dev.rollcall.store.fdb.Connection"/>
  </Match>
  <!-- Each explorer's thread has its own; the history's lock guards a sampler. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE"/>
    <Class name="~dev\.rollcall\.(conformance\.adopt\.ObjectInspector|tools\.(membership\.ProcessDriver|history\.Sampler))"/>
  </Match>
  <!-- One thread at a time asks a child process. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.conformance.exec.Connection"/>
  </Match>
  <!-- The one worker of TLC counts. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.conformance.mutate.Baseline$Depth"/>
  </Match>
  <!-- One thread at a time drives a member of the load; watches set only its volatile flag. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.tools.bench.LoadMember"/>
  </Match>
  <!-- It is called with the class's lock held. -->
  <Match><Bug pattern="LI_LAZY_INIT_STATIC"/><Class name="dev.rollcall.store.fdb.FdbClient"/><Method name="start"/></Match>
  <!-- TLC is to register its beans there. -->
  <Match><Bug pattern="MS_EXPOSE_REP"/><Class name="dev.rollcall.conformance.tlc.engine.TlcHooks"/></Match>
  <!-- Guarded by its own lock: withFingerprint returns this. -->
  <Match><Bug pattern="IS2_INCONSISTENT_SYNC"/><Class name="dev.rollcall.conformance.tlc.engine.TlcStateHandle"/></Match>
  <!-- The set is locked where a change and what is told of it are one. -->
  <Match>
    <Bug pattern="JLM_JSR166_UTILCONCURRENT_MONITORENTER"/><Class name="~dev\.rollcall\.conformance\.tlc\.distributed\.WorkerRegistry.*"/>
  </Match>
  <!-- TLC keeps this for the whole process. -->
  <Match>
    <Bug pattern="ST_WRITE_TO_STATIC_FROM_INSTANCE_METHOD"/><Class name="dev.rollcall.conformance.tlc.distributed.ServeJob"/>
  </Match>

  <!-- These paths lead to files: they have a name, and an absolute one has a parent. -->
  <Match>
    <Bug pattern="NP_NULL_ON_SOME_PATH_FROM_RETURN_VALUE"/>
    <Class name="~dev\.rollcall\.conformance\.(mutate\.SpecMutants|report\.Verdict|tlc\.engine\.(CheckJob|SpecErrors)|tlc\.distributed\.ServeJob)"/>
  </Match>
  <!-- The default does nothing. A system that implements the method takes the step. -->
  <Match>
    <Bug pattern="RV_RETURN_VALUE_IGNORED_NO_SIDE_EFFECT"/>
    <Class name="dev.rollcall.conformance.explore.compare.LateResolutionCheck"/>
  </Match>
  <!-- Null is how Map.merge removes. -->
  <Match><Bug pattern="NP_BOOLEAN_RETURN_NULL"/><Class name="dev.rollcall.conformance.trace.ItfReader"/></Match>
  <!-- Each entry of the queue is equal to itself alone, and is removed as itself. -->
  <Match><Bug pattern="EQ_COMPARETO_USE_OBJECT_EQUALS"/><Class name="dev.rollcall.runtime.probe.TimerQueue$Due"/></Match>
  <!-- The comment there says what deletes the file else. -->
  <Match>
    <Bug pattern="RV_RETURN_VALUE_IGNORED_BAD_PRACTICE"/><Class name="dev.rollcall.conformance.tlc.LocalWorkers"/>
  </Match>
  <!-- It measures what is left after a collection. -->
  <Match><Bug pattern="DM_GC"/><Class name="~dev\.rollcall\.tools\.bench\.(ActorLoad|Scale|Comparison).*"/></Match>
  <!-- Lines of reports end alike on every platform, as those in golden files do. -->
  <Match>
    <Bug pattern="VA_FORMAT_STRING_USES_NEWLINE"/><Class name="dev.rollcall.conformance.explore.compare.FaultCheck"/>
  </Match>

  <!-- Chance spreads load here, or draws a sample that a seed repeats; it keeps no secret. -->
  <Match>
    <Bug pattern="PREDICTABLE_RANDOM"/>
    <Class name="~dev\.rollcall\.(runtime\.(MemberBuilder|observer\.RunningObserver)|store\.Retries|conformance\.(verify\.CoveringJob|prove\.infer\.StateSample)|tools\.bench\.(LoadThreads|LoadMember|Growth))"/>
  </Match>
  <!-- It is this JVM's own command, and no shell reads it. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="~dev\.rollcall\.conformance\.tlc\.(LocalWorkers|UnpatchedTlc)"/></Match>
  <!-- The user names the servers' programs. A shell gets only a signal's name and a process id. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.comparison.server.Processes"/></Match>
  <!-- It connects only to servers that it has started on 127.0.0.1. -->
  <Match>
    <Bug pattern="UNENCRYPTED_SOCKET,UNENCRYPTED_SERVER_SOCKET"/><Class name="dev.rollcall.comparison.server.Loopback"/>
  </Match>
  <!-- It runs git with fixed arguments, and no shell reads them. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.conformance.report.Checkout"/></Match>
  <!-- The user names the implementation to check, and no shell reads the command. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.conformance.exec.Connection"/></Match>
  <!-- The user names a revision for git, and no shell reads it. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="~dev\.rollcall\.tools\.verify\.DiffCommand.*"/></Match>
  <!-- docs/guides/distributed-checking.md, "Network and security", explains the risks of these connections. -->
  <Match>
    <Bug pattern="UNENCRYPTED_SOCKET,UNENCRYPTED_SERVER_SOCKET"/>
    <Class name="~dev\.rollcall\.conformance\.tlc\.distributed\.RmiEndpoint(\$Dialer)?"/>
  </Match>
  <!-- A fault of the command line is shown to the person who runs it. -->
  <Match>
    <Bug pattern="INFORMATION_EXPOSURE_THROUGH_AN_ERROR_MESSAGE"/>
    <Class name="~dev\.rollcall\.tools\.cli\.(Rollcall|Launcher)"/>
  </Match>
</FindBugsFilter>
