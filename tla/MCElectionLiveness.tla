-------------------------- MODULE MCElectionLiveness --------------------------
(***************************************************************************)
(* What Elections promises to do in the end, as MCActorLiveness does for   *)
(* actors.  Each process is a candidate in each election.                  *)
(***************************************************************************)
EXTENDS Elections, MCLiveness

allLiveVars == <<allVars, budget>>

ElectionLiveInit == ActorInit /\ budget = Budget

ElectionLiveNext ==
  \/ /\ (Free /\ ElectionsFollow) \/ ElectionActions
     /\ UNCHANGED budget
  \/ /\ (Costly /\ ElectionsFollow) \/ ("deactivate" \in Besides /\ ElectionRequests)
     /\ Spend

(* What candidates try again and again. *)
ElectionProgress ==
  \/ (Service \/ LinksHeal) /\ ElectionsFollow
  \/ \E p \in Processes : \E a \in Actors :
       TakeDueActor(p, a) \/ (hosted[p][a] = 0 /\ ActivateActor(p, a))

ElectionLiveSpec ==
  ElectionLiveInit /\ [][ElectionLiveNext]_allLiveVars /\ WF_allVars(ElectionProgress)

(* If a candidate lives, somebody leads in the end. *)
ElectionsAreLed == []<>(Enough => \A a \in Actors : \E p \in Processes : Runs(p, a))

=============================================================================
