--------------------------- MODULE ClonedMachines ---------------------------
(*****************************************************************************)
(* A snapshot of a machine is started while the original still runs: two     *)
(* processes have one memory and one incarnation.  Until one of them sends   *)
(* a heartbeat, they are indistinguishable, and both act.  From then on only *)
(* that one owns the record, and the other one can only give up.             *)
(*                                                                           *)
(* So some properties of MembershipProperties are false here until the       *)
(* other one has tried its next heartbeat, or its lease has expired: two     *)
(* processes may claim to be primary.  What holds instead is stated below.   *)
(*                                                                           *)
(* Left out: a snapshot that is older, whose process is like one that        *)
(* slept since; and crashes, as a clone that acts no more is enough.         *)
(* docs/concepts/decisions.md gives the reasons.                             *)
(*****************************************************************************)
EXTENDS MCTwins

ASSUME "clone" \in Faults /\ "crash" \notin Faults

Copied(f, p, q) == [f EXCEPT ![q] = f[p]]

(* q begins with p's memory. *)
CloneProcess(p, q) ==
  /\ NodeOf(q) = NodeOf(p)
  /\ running[p] /\ ~running[q]
  /\ owner[NodeOf(p)] = p
  /\ owner' = [owner EXCEPT ![NodeOf(p)] = Either]
  /\ running' = Copied(running, p, q)
  /\ membershipView' = Copied(membershipView, p, q)
  /\ viewNum' = Copied(viewNum, p, q)
  /\ believesPrimary' = Copied(believesPrimary, p, q)
  /\ primaryTerm' = Copied(primaryTerm, p, q)
  /\ heartbeatReceived' = Copied(heartbeatReceived, p, q)
  /\ silent' = Copied(silent, p, q)
  /\ UNCHANGED <<registry, viewNumber, primary, term, suspicions, network>>

ClonesNext == Next \/ \E p, q \in Processes : CloneProcess(p, q)

ClonesSpec == Init /\ [][ClonesNext]_vars

-----------------------------------------------------------------------------

(* Once one of the two has sent a heartbeat, what it claims is true, whatever the *)
(* other one did before.                                                          *)
OwnerClaimsRightly ==
  \A p \in Processes :
    owner[NodeOf(p)] = p /\ Claims(p) => primary = NodeOf(p) /\ primaryTerm[p] = term

(* The other one never gets another lease: what it may still do ends with the one *)
(* that it has.                                                                   *)
OneOfThemGoesOn ==
  [][\A p \in Processes :
       running[p] /\ heartbeatReceived'[p] /\ ~heartbeatReceived[p] => owner'[NodeOf(p)] = p]_vars

=============================================================================
