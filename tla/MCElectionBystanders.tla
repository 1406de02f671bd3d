------------------------ MODULE MCElectionBystanders ------------------------
(* As MCActorBystanders, for elections. *)
EXTENDS MCElections, MCActorBystanders

=============================================================================
