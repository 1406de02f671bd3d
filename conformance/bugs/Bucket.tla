---- MODULE Bucket ----
\* A local token bucket of Bucket4j with one limit, which gains a token per second. Leaves out blocking calls.
EXTENDS Integers
CONSTANT MaxDebt
VARIABLE tokens
Capacity == 3
Min(a, b) == IF a < b THEN a ELSE b

Init == tokens = Capacity

TryConsume(n) == tokens >= n /\ tokens' = tokens - n
ConsumeAsMuchAsPossible == tokens' = Min(tokens, 0)
ConsumeIgnoringLimits(n) == tokens' = tokens - n
AddTokens(n) == tokens' = Min(tokens + n, Capacity)
Tick == tokens' = Min(tokens + 1, Capacity)

Next == Tick \/ ConsumeAsMuchAsPossible \/ \E n \in 1..2 : TryConsume(n) \/ ConsumeIgnoringLimits(n) \/ AddTokens(n)
Bounds == tokens >= -MaxDebt
====
