<?xml version="1.0" encoding="UTF-8"?>
<!-- Suppressed SpotBugs findings, each with its reason. -->
<FindBugsFilter>
  <!-- The returned sets are NodeSets or unmodifiable, which SpotBugs cannot see. -->
  <Match><Bug pattern="EI_EXPOSE_REP"/><Class name="~dev\.rollcall\.(Electorate|MembershipView|protocol\.Council)"/></Match>
  <!-- These fields are intentionally shared collaborators, not data. -->
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.protocol\.(Attempt|ChangeWatch\$Seen|NodeContext|Protocol)"/>
  </Match>
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.migration\.(ActorActions|ActorAttempt|Arrivals\$Seen|MigrationQueue|StepGroup\$\w+|VacantActors)"/>
  </Match>
  <!-- The components of a member refer to each other. None of their packages is exported. -->
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
    <Class name="~dev\.rollcall\.runtime\.(loop|ownership|dispatch|core|view|detect|primary|actors|placement|election|membership|observer)\..*"/>
  </Match>
  <!-- A wrapper keeps the object that it forwards to. -->
  <Match><Bug pattern="EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.store\.forwarding\..*"/></Match>
  <!-- A test shares its stores, members and links with the kit. -->
  <Match><Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.testkit\..*"/></Match>
  <!-- Registry caches one transaction's reads, and its package updates the cache on writes. -->
  <Match><Bug pattern="EI_EXPOSE_REP"/><Class name="dev.rollcall.protocol.schema.Registry"/></Match>
  <!-- An EntryKind is immutable: its put and clear change the registry that they are given. -->
  <Match><Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/><Class name="dev.rollcall.protocol.schema.Change$OfEntry"/></Match>
  <!-- The engine and the tools intentionally share mutable objects internally. -->
  <Match><Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/><Class name="~dev\.rollcall\.(conformance|tools)\..*"/></Match>

  <!-- A member's components run only on its thread. Fields that other threads read are volatile or atomic. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="~dev\.rollcall\.runtime\.\w+\.(MemberContext|LeaveTask\$Drain|ViewSync|ReliableExecutor|ActivationTask|AvailabilityTask|BalanceTask|ElectionTask|FailureDetection|MigrationTask|PrimaryElection|Request|SelfCheck|StepRunner|WaitingActors|WatchSignal)"/>
  </Match>
  <!-- The builder and the driver are used by one thread at a time. The owner's lock guards the table and the candidacies. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE"/>
    <Class name="~dev\.rollcall\.runtime\.(MemberBuilder|MemberDriver|ownership\.OwnershipTable|election\.Candidacies)"/>
  </Match>
  <!-- One thread at a time waits for a leave, and one delivers a listener's events. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE"/>
    <Class name="~dev\.rollcall\.runtime\.(Closing\$Leave|dispatch\.ListenerState)"/>
  </Match>
  <!-- The engine and the tools share their JVM with no untrusted code that could take their locks. -->
  <Match>
    <Bug pattern="USO_UNSAFE_METHOD_SYNCHRONIZATION,USO_UNSAFE_OBJECT_SYNCHRONIZATION,USO_UNSAFE_STATIC_METHOD_SYNCHRONIZATION"/>
    <Class name="~dev\.rollcall\.(comparison|conformance|tools)\..*"/>
  </Match>
  <!-- FdbClient's lock guards the number of users. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/><Class name="dev.rollcall.store.fdb.Connection"/>
  </Match>
  <!-- Each explorer thread has its own inspector. The history's lock guards a sampler. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE"/>
    <Class name="~dev\.rollcall\.(conformance\.adopt\.ObjectInspector|tools\.(harness\.ProcessDriver|history\.MemberSampler))"/>
  </Match>
  <!-- Only one thread at a time sends requests to a child process. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.conformance.exec.Connection"/>
  </Match>
  <!-- Only TLC's single worker thread updates the counter. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.conformance.mutate.Baseline$Depth"/>
  </Match>
  <!-- One thread enumerates the initial states, and each evaluation of guards and each Worker belongs to one thread. -->
  <Match>
    <Bug pattern="AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Or>
      <And><Class name="dev.rollcall.conformance.tlc.distributed.StateServer"/><Field name="initial"/></And>
      <Class name="~dev\.rollcall\.conformance\.tlc\.engine\.(OfferedSteps\$GuardEvaluation|SearchObserver\$Worker)"/>
    </Or>
  </Match>
  <!-- One thread at a time drives a LoadMember. Watches set only its volatile flag. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="dev.rollcall.tools.bench.LoadMember"/>
  </Match>
  <!-- A transaction is used by one thread at a time. -->
  <Match>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE,AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE"/>
    <Class name="~dev\.rollcall\.(tools\.bench\.StoreTraffic\$CountedTransaction|store\.memory\.DelayedStore\$Trips)"/>
  </Match>
  <!-- The method is called with the class lock held. -->
  <Match><Bug pattern="LI_LAZY_INIT_STATIC"/><Class name="dev.rollcall.store.fdb.FdbClient"/><Method name="start"/></Match>
  <!-- The MBean server is exposed so that TLC can register its beans. -->
  <Match><Bug pattern="MS_EXPOSE_REP"/><Class name="dev.rollcall.conformance.tlc.engine.TlcHooks"/></Match>
  <!-- Guarded by its own lock: withFingerprint returns this. -->
  <Match><Bug pattern="IS2_INCONSISTENT_SYNC"/><Class name="dev.rollcall.conformance.tlc.engine.TlcStateHandle"/></Match>
  <!-- The set is locked to make a change and its notification atomic. -->
  <Match>
    <Bug pattern="JLM_JSR166_UTILCONCURRENT_MONITORENTER"/><Class name="~dev\.rollcall\.conformance\.tlc\.distributed\.WorkerRegistry.*"/>
  </Match>
  <!-- TLC keeps this setting in a static field. -->
  <Match>
    <Bug pattern="ST_WRITE_TO_STATIC_FROM_INSTANCE_METHOD"/><Class name="dev.rollcall.conformance.tlc.distributed.ServeJob"/>
  </Match>

  <!-- These are paths of files, so they have a file name and, if absolute, a parent. -->
  <Match>
    <Bug pattern="NP_NULL_ON_SOME_PATH_FROM_RETURN_VALUE"/>
    <Class name="~dev\.rollcall\.conformance\.(mutate\.SpecMutants|report\.Verdict|tlc\.engine\.(CheckJob|SpecErrors)|tlc\.distributed\.ServeJob)"/>
  </Match>
  <!-- A request to move an actor is granted only by the result of its step, but the overridden method allows null. -->
  <Match>
    <Bug pattern="NP_PARAMETER_MUST_BE_NONNULL_BUT_MARKED_AS_NULLABLE"/>
    <Class name="~dev\.rollcall\.runtime\.actors\.ActorRequests\$\d+"/><Method name="granted"/>
  </Match>
  <!-- These mutants monitor only nodes that have a record. -->
  <Match>
    <Bug pattern="NP_PARAMETER_MUST_BE_NONNULL_BUT_MARKED_AS_NULLABLE"/>
    <Class name="~dev\.rollcall\.tools\.timing\.TimingMutants\$\d+"/><Method name="timeout"/>
  </Match>
  <!-- No untrusted code can subclass this harness to recover a partly constructed instance. -->
  <Match><Bug pattern="CT_CONSTRUCTOR_THROW"/><Class name="dev.rollcall.tools.membership.MembershipSystem"/></Match>
  <!-- The default does nothing. A system that implements the method takes the step. -->
  <Match>
    <Bug pattern="RV_RETURN_VALUE_IGNORED_NO_SIDE_EFFECT"/>
    <Class name="~dev\.rollcall\.conformance\.explore\.compare\.(LateResolutionCheck|StepClasses)"/>
  </Match>
  <!-- Returning null makes Map.merge remove the entry. -->
  <Match><Bug pattern="NP_BOOLEAN_RETURN_NULL"/><Class name="dev.rollcall.conformance.trace.ItfReader"/></Match>
  <!-- Queue entries are compared for equality, and removed, by identity. -->
  <Match><Bug pattern="EQ_COMPARETO_USE_OBJECT_EQUALS"/><Class name="dev.rollcall.runtime.probe.TimerQueue$ScheduledTask"/></Match>
  <!-- A failed deletion is harmless: see the comment at the call. -->
  <Match>
    <Bug pattern="RV_RETURN_VALUE_IGNORED_BAD_PRACTICE"/><Class name="dev.rollcall.conformance.tlc.LocalWorkers"/>
  </Match>
  <!-- These benchmarks measure the heap that remains after a garbage collection. -->
  <Match><Bug pattern="DM_GC"/><Class name="~dev\.rollcall\.tools\.bench\.(ActorLoad|Scale|Comparison).*"/></Match>
  <!-- Reports use \n on every platform, to match the golden files. -->
  <Match>
    <Bug pattern="VA_FORMAT_STRING_USES_NEWLINE"/><Class name="dev.rollcall.conformance.explore.compare.FaultCheck"/>
  </Match>

  <!-- Randomness is used for jitter and reproducible sampling, never for secrets. -->
  <Match>
    <Bug pattern="PREDICTABLE_RANDOM"/>
    <Class name="~dev\.rollcall\.(runtime\.(MemberThreads|observer\.RunningObserver)|store\.Retries|conformance\.(verify\.jobs\.CoveringJob|prove\.infer\.StateSample)|tools\.bench\.(LoadThreads|LoadMember|Growth))"/>
  </Match>
  <!-- The command starts this JVM's own java executable, without a shell. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="~dev\.rollcall\.conformance\.tlc\.(LocalWorkers|UnpatchedTlc)"/></Match>
  <!-- The user names the servers' programs. A shell gets only a signal's name and a process id. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.comparison.server.Processes"/></Match>
  <!-- The comparison connects only to servers that it has started on 127.0.0.1. -->
  <Match>
    <Bug pattern="UNENCRYPTED_SOCKET,UNENCRYPTED_SERVER_SOCKET"/><Class name="dev.rollcall.comparison.server.Loopback"/>
  </Match>
  <!-- Callers pass fixed subcommands of git, and no shell reads the arguments. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.conformance.report.Git"/></Match>
  <!-- The user names the implementation to check, and no shell reads the command. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="dev.rollcall.conformance.exec.Connection"/></Match>
  <!-- The user names a revision for git, and no shell reads it. -->
  <Match><Bug pattern="COMMAND_INJECTION"/><Class name="~dev\.rollcall\.tools\.verify\.DiffCommand.*"/></Match>
  <!-- The help of the worker command explains the risks of these connections. -->
  <Match>
    <Bug pattern="UNENCRYPTED_SOCKET,UNENCRYPTED_SERVER_SOCKET"/>
    <Class name="~dev\.rollcall\.conformance\.tlc\.distributed\.RmiEndpoint(\$Dialer)?"/>
  </Match>
  <!-- The stack trace of a bug is shown only to the user who ran the command. -->
  <Match>
    <Bug pattern="INFORMATION_EXPOSURE_THROUGH_AN_ERROR_MESSAGE"/>
    <Class name="~dev\.rollcall\.tools\.cli\.(Rollcall|Launcher)"/>
  </Match>
  <!-- The compared hashes are cache keys, not secrets. -->
  <Match>
    <Bug pattern="UNSAFE_HASH_EQUALS"/>
    <Class name="~dev\.rollcall\.conformance\.verify\.(Simulations|jobs\.ResultCache)"/>
  </Match>
</FindBugsFilter>
