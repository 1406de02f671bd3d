---- MODULE Shapes ----
(* Has each kind of value whose JSON is ambiguous, and steps that TLC names differently from the engine. *)
EXTENDS Integers, TLC
CONSTANT Nodes
VARIABLES open, kinds

Keys == {[to |-> {"z", "a\"b"}, from |-> <<-1, TRUE, {}, <<>> >>, at |-> 2..3, by |-> [n \in Nodes |-> 0]]}

Init ==
  /\ open = {}
  /\ kinds = [set |-> {"z", "a"}, seq |-> <<"z", "a">>, empty |-> <<>>, numbers |-> [i \in 0..1 |-> {i}],
              nodes |-> [n \in Nodes |-> n], keys |-> [k \in Keys |-> 1], tag |-> "#set" :> 1]

Open(link) == open = {} /\ open' = link /\ UNCHANGED kinds
Close(n) == open' = open \ {n} /\ UNCHANGED kinds

Next == (\E link \in {Nodes} : Open(link)) \/ (\E n \in open : Close(n))
Spec == Init /\ [][Next]_<<open, kinds>> /\ WF_open(Next)
StaysClosed == <>[](open = {})
====
