-------------------------- MODULE MCActorBystanders --------------------------
(* Extends MCBystanders to actors: an action must not change the data of other actors. *)
EXTENDS MCActorMigration, MCBystanders

(* One actor is forgotten first, so that every action runs with a non-zero `floor`. *)
ForgottenFirst ==
  \/ floor = 1
  \/ /\ floor = 0
     /\ Cardinality({n \in Nodes : registry[n] # "Left"}) <= 1
     /\ Cardinality({a \in Actors : epoch[a] > 0}) <= 1

=============================================================================
