---- MODULE Door ----
\* A PlusCal algorithm with its translation and the translator's checksums.
EXTENDS Naturals, TLC
(* --algorithm Door
variables inside = 0;
process guest \in 1..2
begin
  Enter: await inside = 0; inside := inside + 1;
  Exit: assert inside = 1; inside := inside - 1;
end process;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "b6a67d6a" /\ chksum(tla) = "be94c7b8")
VARIABLES inside, pc

vars == << inside, pc >>

ProcSet == (1..2)

Init == (* Global variables *)
        /\ inside = 0
        /\ pc = [self \in ProcSet |-> "Enter"]

Enter(self) == /\ pc[self] = "Enter"
               /\ inside = 0
               /\ inside' = inside + 1
               /\ pc' = [pc EXCEPT ![self] = "Exit"]

Exit(self) == /\ pc[self] = "Exit"
              /\ Assert(inside = 1, 
                        "Failure of assertion at line 9, column 9.")
              /\ inside' = inside - 1
              /\ pc' = [pc EXCEPT ![self] = "Done"]

guest(self) == Enter(self) \/ Exit(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == (\E self \in 1..2: guest(self))
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
