--------------------------- MODULE WitnessesSizes ---------------------------
(***************************************************************************)
(* Witnesses beyond the sizes that TLC can explore: seven nodes, four      *)
(* votes, and long ids.  Each trace approaches its threshold one vote or   *)
(* one link at a time, and a replay tries the disabled steps on the way.   *)
(***************************************************************************)
EXTENDS Witnesses

AnyOf(set) == CHOOSE n \in set : TRUE

(* Leaves TLC few choices.  Nodes join one by one, in a fixed order, and do *)
(* not refresh their views.  Only the primary crashes or loses links.       *)
Directed ==
  /\ \A n \in Nodes :
       /\ registry[n] = "Left" /\ registry'[n] # "Left" => Voters = Active /\ n = AnyOf(Nodes \ Active)
       /\ running[n] /\ ~running'[n] => n = primary
       /\ viewNum'[n] > viewNum[n] => viewNumber' # viewNumber
  /\ term > 0 /\ primary' # primary => Members = Nodes
  /\ partitioned' # partitioned =>
       /\ primary # None /\ MayStay(primary)
       /\ partitioned' = partitioned \cup {{primary, AnyOf(Reached(primary) \ {primary})}}

(* A node leaves only as one of three that have voted against the primary. *)
OnlyVotersLeave ==
  \A p \in Processes :
    p \in Voters \ Voters' /\ ~Dead(p) =>
      primary # None /\ p \in suspicions[primary] /\ Cardinality(suspicions[primary]) = 3

IsFailedBy(votes) ==
  \E t \in Nodes : Cardinality(suspicions[t]) = votes /\ Becomes(t, "Active", "Failed")

\* The primary of seven nodes crashes.  It is failed by the fourth vote, and not before.
FourVotesFailANode == Cardinality(Nodes) = 7 /\ IsFailedBy(4)

\* Four votes are configured, but in a cluster of five, three fail a node.
HalfOfTheVotersSuffice == Votes = 4 /\ IsFailedBy(3)

\* One of three voters begins to leave.  Its vote is withdrawn, and the other two now suffice.
LeavingVoterLowersTheThreshold == Cardinality(Members) = 5 /\ IsFailedBy(2)

\* The primary of seven nodes loses four links.  It steps down, and may not be elected again.
ThreeOfSevenAreNoQuorum ==
  /\ Cardinality(Nodes) = 7 /\ primary = None
  /\ \E p \in Processes : AllActive /\ Cardinality(Reached(p)) = 3

\* The primary of seven nodes loses three links and resigns.  It may be elected again.
FourOfSevenAreAQuorum ==
  /\ Cardinality(Nodes) = 7 /\ term' = 2 /\ term = 1
  /\ Cardinality(Reached(primary')) = 4

\* Two nodes have long ids, one a prefix of the other.  One crashes, and the other fails it.
LongIdsAreDistinct == IsFailedBy(1)

=============================================================================
