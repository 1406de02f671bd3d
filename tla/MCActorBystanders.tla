-------------------------- MODULE MCActorBystanders --------------------------
(* As MCBystanders, with data of other actors. *)
EXTENDS MCActorMigration, MCBystanders

(* One actor is forgotten before anything else happens, so every action meets a floor. *)
ForgottenFirst ==
  \/ floor = 1
  \/ /\ floor = 0
     /\ Cardinality({n \in Nodes : registry[n] # "Left"}) <= 1
     /\ Cardinality({a \in Actors : epoch[a] > 0}) <= 1

=============================================================================
