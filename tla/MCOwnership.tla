---------------------------- MODULE MCOwnership ----------------------------
(***************************************************************************)
(* The member in isolation, for comparison with the Java state machine.    *)
(* Any event may occur at any time, and a transaction may have any result, *)
(* so this model includes every member state of OwnershipSystem.  The      *)
(* other variables of that module keep their initial values.               *)
(***************************************************************************)
EXTENDS OwnershipProperties

CONSTANT MaxEpoch   \* The highest epoch that a transaction returns.

Events ==
  \/ Requests \/ Arrive \/ Yield
  \/ Begin \/ Skip \/ Return \/ Throw \/ Die \/ LateReturn
  \/ (\E e \in 1..MaxEpoch : Acquired(e)) \/ Released \/ Denied \/ Failed \/ Unknown
  \/ Retry \/ GiveUp \/ DrainTimeout \/ CallbackTimeout
  \/ Lapse \/ Renew \/ Join \/ Leave \/ End \/ Close

AloneNext == (Events \/ Automatic) /\ UNCHANGED <<store, reply, history>>

AloneSpec == Init /\ [][AloneNext]_vars

=============================================================================
