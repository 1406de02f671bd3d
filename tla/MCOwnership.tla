---------------------------- MODULE MCOwnership ----------------------------
(***************************************************************************)
(* The member alone, for the comparison with the Java machine: any event   *)
(* may come at any time, and a transaction may have any result.  So these  *)
(* states include all that the member has in OwnershipSystem, whose other  *)
(* variables keep their initial values here.                               *)
(***************************************************************************)
EXTENDS OwnershipProperties

CONSTANT MaxEpoch   \* Of the results that the member is given.

Events ==
  \/ Requests \/ Arrive \/ Yield
  \/ Begin \/ Return \/ Throw
  \/ (\E e \in 1..MaxEpoch : Acquired(e)) \/ Released \/ Denied \/ Failed \/ Unknown
  \/ Retry \/ GiveUp \/ DrainTimeout
  \/ Lapse \/ Renew \/ Join \/ Leave \/ End \/ Close

AloneNext == (Events \/ Automatic) /\ UNCHANGED <<store, reply, history>>

AloneSpec == Init /\ [][AloneNext]_vars

=============================================================================
