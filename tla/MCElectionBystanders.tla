------------------------ MODULE MCElectionBystanders ------------------------
(* Applies the bounds of MCActorBystanders to elections. *)
EXTENDS MCElections, MCActorBystanders

=============================================================================
