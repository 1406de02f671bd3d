-------------------------- MODULE MCElectionLiveness --------------------------
(***************************************************************************)
(* The liveness property of Elections, modelled as in MCActorLiveness.     *)
(* Each process is a candidate in each election.                           *)
(***************************************************************************)
EXTENDS Elections, MCLiveness

allLiveVars == <<allVars, budget>>

ElectionLiveInit == ActorInit /\ budget = Budget

ElectionLiveNext ==
  \/ /\ (Free /\ ElectionsFollow) \/ ElectionActions
     /\ UNCHANGED budget
  \/ /\ (Costly /\ ElectionsFollow) \/ ("deactivate" \in Besides /\ ElectionRequests)
     /\ Spend

(* The fair steps, which candidates keep retrying. *)
ElectionProgress ==
  \/ (Service \/ LinksHeal) /\ ElectionsFollow
  \/ \E p \in Processes : \E a \in Actors :
       TakeDueActor(p, a) \/ (hosted[p][a] = 0 /\ ActivateActor(p, a))

ElectionLiveSpec ==
  ElectionLiveInit /\ [][ElectionLiveNext]_allLiveVars /\ WF_allVars(ElectionProgress)

(* Every election with candidates eventually has a leader, if enough processes are *)
(* running.                                                                        *)
ElectionsAreLed == []<>(Enough => \A a \in Actors : \E p \in Processes : Runs(p, a))

-----------------------------------------------------------------------------
(* Not proved: TLC checks small instances. *)

THEOREM PlainCluster /\ ElectionLiveSpec => ElectionsAreLed

=============================================================================
