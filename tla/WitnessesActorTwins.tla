------------------------- MODULE WitnessesActorTwins -------------------------
(* Witnesses for actors, with two processes that have the same node id. *)
EXTENDS MCActorTwins

\* A process is cut off while it hosts an actor. A second process of the same node
\* replaces it, becomes primary, and assigns that actor to itself.
SuccessorTakesItsActors ==
  \E a \in Actors :
    First \in cut /\ hosted[First][a] = 1 /\ Runs(Second, a) /\ hosted[Second][a] = 2

\* A superseded process wakes from a pause, and may not vacate its actor, which is now due.
WokenHostMayNotVacate ==
  \E a \in Actors :
    /\ running[First] /\ ~Owns(First) /\ Owns(Second)
    /\ Connected(First) /\ a \in due /\ Holds(First, a)
    /\ State(First) = "Active"

\* A primary wakes from a pause during which its successor became primary.
\* It may not move actors: the store names its node, but not its term.
WokenPrimaryMayNotMove ==
  /\ running[First] /\ ~Owns(First) /\ Connected(First)
  /\ primary = NodeOf(First) /\ primaryTerm[First] = 1 /\ term = 2
  /\ due # {}

\* A superseded process reconnects and drops its actor, which its successor now runs.
SupersededHostForgetsItsActors ==
  \E a \in Actors : hosted[First][a] = 1 /\ hosted'[First][a] = 0 /\ Runs(Second, a)

=============================================================================
