---- MODULE TLAPS ----
\* The names that proofs for the TLA+ Proof System cite. Such proofs are parsed, but not checked.
AllIsa == TRUE  AllIsaT(t) == TRUE  AllProvers == TRUE  AllProversT(t) == TRUE  AllSMT == TRUE  AllSMTT(t) == TRUE
CVC3 == TRUE  CVC3T(t) == TRUE  CVC4 == TRUE  CVC4T(t) == TRUE  Isa == TRUE  IsaT(t) == TRUE  LS4 == TRUE
LS4T(t) == TRUE  SMT == TRUE  SMTT(t) == TRUE  Spass == TRUE  SpassT(t) == TRUE  Yices == TRUE  YicesT(t) == TRUE
Z3 == TRUE  Z3T(t) == TRUE  Zenon == TRUE  ZenonT(t) == TRUE  Zipper == TRUE  ZipperT(t) == TRUE  veriT == TRUE
veriTT(t) == TRUE  IsaM(m) == TRUE  IsaMT(m,t) == TRUE  SlowZenon == TRUE  SlowerZenon == TRUE  SlowestZenon == TRUE
VerySlowZenon == TRUE  Auto == TRUE  SlowAuto == TRUE  SlowerAuto == TRUE  SlowestAuto == TRUE  Blast == TRUE
SlowBlast == TRUE  SlowerBlast == TRUE  SlowestBlast == TRUE  Force == TRUE  SlowForce == TRUE  SlowerForce == TRUE
SlowestForce == TRUE  Simplification == TRUE  SlowSimplification == TRUE  SlowerSimplification == TRUE
SlowestSimplification == TRUE  SimplifyAndSolve == TRUE  SlowSimplifyAndSolve == TRUE  SlowerSimplifyAndSolve == TRUE
SlowestSimplifyAndSolve == TRUE  AutoBlast == TRUE  AutoUSE == TRUE  ENABLEDaxioms == TRUE  ENABLEDrewrites == TRUE
ENABLEDrules == TRUE  ExpandCdot == TRUE  ExpandENABLED == TRUE  IsaWithSetExtensionality == TRUE  Lambdify == TRUE
LevelComparison == TRUE  NoSetContainsEverything == TRUE  PTL == TRUE  SetExtensionality == TRUE
SimpleArithmetic == TRUE  Trivial == TRUE
====
