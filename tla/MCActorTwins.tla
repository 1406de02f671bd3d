---------------------------- MODULE MCActorTwins ----------------------------
(* Two processes with the same node id, as in MCTwins.  The old process may  *)
(* still hold actors, whether or not they are now placed with its successor. *)
EXTENDS MCActorMigration, MCTwins

=============================================================================
