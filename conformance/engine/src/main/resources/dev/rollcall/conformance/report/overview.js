// The top of the page: the verdict, and the guarantees with their evidence.

/** Returns the names of the proved properties. A failed proof has none, as its invariants depend on each other. */
const provedBy = proof => proof.passed ? proof.properties.filter(p => p.status === "proved").map(p => p.name) : [];
const provedProperties = () => new Set(verdict.proofs.flatMap(provedBy));

const violated = data.violated ?? [];

/** Collects the run's proofs, models and mutants for one property. */
function evidenceOf(name) {
  const models = verdict.models.filter(model => model.properties.includes(name));
  const proofs = verdict.proofs.filter(proof => proof.properties.some(property => property.name === name));
  const checked = models.filter(model => model.explored);
  return {
    models, proofs, checked,
    violatedIn: models.filter(model => model.violated === name),
    provedIn: proofs.filter(proof => provedBy(proof).includes(name)),
    isOpen: proofs.some(proof => proof.properties.some(p => p.name === name && p.status === "open")),
    conforming: checked.filter(model => verdict.explorations.some(row => row.name === model.name && row.passed)),
    isViolatedBySpec: models.some(model => model.violated === name)
      || violated.some(each => each.name === name && !each.byImplementation),
    isViolatedByImplementation: violated.some(each => each.name === name && each.byImplementation)
      || data.traces.some(trace => violationsOf(trace).some(line => line.startsWith(`${name}:`))),
    mutants: verdict.specMutants.filter(mutant => mutant.killed && mutant.by === name)
  };
}

function commit() {
  const {commit: hash, dirty} = verdict.checkout;
  return hash ? element("span", {id: "commit"}, "Commit ", element("code", {title: hash}, hash.slice(0, 10)),
    dirty ? element("strong", {}, " with uncommitted changes") : "") : element("span", {id: "commit"}, "Commit unknown");
}

function conclusion() {
  if (!verdict.verified && verdict.answer.text) {
    return `${verdict.answer.text.split(/[:.]/)[0]}.`;
  } else if (!verdict.verified) {
    return `The run found ${counted(verdict.problems.length, "problem")}.`
      + (verdict.problems.length > 1 ? " They may have the same cause." : "");
  }
  const proved = provedProperties().size;
  return (proved ? `${counted(proved, "property is", "properties are")} proved for any size `
    + "that the assumptions under Proofs allow. " : "")
    + `TLC found no violation in ${counted(verdict.models.length, "model")}.` + (verdict.explorations.length
    ? " Within these bounds, every checked step of the implementation is a step of the specification." : "");
}

function header() {
  if (!verdict) {
    const {heading, text} = data.text ?? {heading: "Traces"};
    document.title = heading;
    return element("header", {}, element("h1", {}, heading), text ? element("pre", {}, text) : "");
  }
  const result = verdict.verified ? "Verified" : "Not verified";
  const {names, leftOut, port} = verdict.scope;
  const only = [port && "a port", names.length && `only ${names.join(", ")}`].filter(Boolean).join(", ");
  document.title = `${result} (${verdict.set}${only && `, ${only}`})`;
  const ended = new Date(data.ended).toLocaleString("en-GB", {dateStyle: "medium", timeStyle: "short"});
  return element("header", {class: verdict.verified ? "passed" : "failed"},
    element("h1", {}, mark(verdict.verified), ` ${result}`, only && ` (${only})`),
    port && element("p", {}, "The implementation is ", element("code", {}, port), ". The Java code was not checked."),
    violated.length ? violation() : [element("p", {}, conclusion()), ...verdict.verified ? [] : undecided()],
    leftOut.length ? element("p", {}, `Left out: ${leftOut.join(", ")}.`) : "",
    element("p", {class: "facts quiet"}, commit(), [`${verdict.set} model set`, `seed ${verdict.seed}`,
      `${verdict.seconds.toFixed(1)} s` + (verdict.kept.length ? ` with ${counted(verdict.kept.length, "cached result")}` : "")]
      .map(fact => element("span", {}, fact)), element("time", {datetime: data.ended}, ended)),
    notRunLine());
}

/** Names the first few skipped checks in one line, so that the guarantees stay on the first screen. */
function notRunLine() {
  const names = verdict.notRun.map(part => part.name);
  const more = names.length > 3 ? ` and ${names.length - 3} more` : names.length === 1 ? ` (${verdict.notRun[0].reason})` : "";
  return names.length ? element("p", {class: "quiet"},
    element("a", {href: "#not-run", onclick: () => document.getElementById("not-run").open = true}, "Not run"),
    `: ${names.slice(0, 3).join(", ")}${more}.`) : "";
}

/** A failed run may have skipped checks, so a property without a violation is undecided. */
function holds({isOpen, isViolatedBySpec, isViolatedByImplementation}) {
  return isOpen || isViolatedBySpec || isViolatedByImplementation ? false : verdict.verified || undefined;
}

/** Names the first violated property, with its comment and formula if the specification defines it. */
function violation() {
  const [first, ...others] = new Set(violated.map(each => each.name));
  const {text, formula} = data.statement ?? {};
  return [
    element("p", {class: "violation"}, element("strong", {}, first),
      ` is violated by the ${violated[0].byImplementation ? "implementation" : "specification"}.`),
    text ? element("p", {}, prose(text)) : "",
    formula ? element("figure", {}, definition(formula, []), element("figcaption", {class: "quiet"}, `${formula.module}.tla`)) : "",
    others.length ? element("p", {}, `Also violated: ${others.join(", ")}.`) : "",
    verdict.answer.kind === "inconsistent" || first === "ReadsAreDeclared" ? element("p", {}, conclusion()) : ""];
}

/** Names the properties whose proof failed, and the guarantees of the selected models that the run has left open. */
function undecided() {
  const open = new Set(verdict.proofs.flatMap(proof => proof.properties).filter(p => p.status === "open").map(p => p.name));
  const rest = (data.guarantees ?? []).map(each => each.property)
    .filter(name => data.selectedProperties.includes(name) && holds(evidenceOf(name)) === undefined);
  return [
    open.size ? element("p", {}, mark(false), " Not proved: ", element("strong", {}, [...open].join(", "))) : "",
    rest.length ? element("p", {class: "quiet"}, `Not established by this run: ${rest.join(", ")}`) : ""];
}

function guarantee({property, statement}, found) {
  const cell = (style, text, detail = "") => [element("span", {class: style}, text), " ", element("small", {}, detail)];
  const {isViolatedBySpec, violatedIn, provedIn, isOpen, checked, conforming, isViolatedByImplementation, mutants} = found;
  return [
    [element("strong", {}, marked(holds(found), property)),
      element("span", {class: "statement"}, prose(statement))],
    isOpen ? cell("bad", "Not proved") : provedIn.length ? cell("", "For any size", `in ${counted(provedIn.length, "proof")}`
      + (provedIn.some(proof => proof.hypotheses.length) ? ", under assumptions" : ""))
      : cell("quiet", "No proof in this run"),
    isViolatedBySpec ? cell("bad", "Violated", violatedIn.length ? `in ${violatedIn.map(model => model.name).join(", ")}` : "")
      : checked.length ? cell("", counted(checked.length, "model"), `with ${counted(sum(checked, "distinct"), "state")}`)
        : cell("quiet", "Not checked"),
    isViolatedByImplementation ? cell("bad", "Violated")
      : conforming.length ? cell("", counted(sum(conforming, "distinct"), "state"), `of ${counted(conforming.length, "model")}`)
        : cell("quiet", "Not checked"),
    mutants.length ? cell("", counted(mutants.length, "mutant"), "of the specification") : cell("quiet", "None in this run")];
}

function guarantees() {
  const ofCode = verdict.scope.port ? "Holds in the port" : "Asserted on the implementation";
  const columns = ["Guarantee", "Proved (Z3)", "Model-checked (TLC)", ofCode, "Mutants killed"];
  const rows = (data.guarantees ?? []).map(each => [each, evidenceOf(each.property)])
    .filter(([, found]) => found.models.length || found.proofs.length || holds(found) === false);
  const table = stackingTable("guarantees", "Guarantees", columns, columns.map(text => element("th", {scope: "col"}, text)),
    rows.map(([each, found]) => guarantee(each, found)));
  const hasResult = ([, found]) => holds(found) === false || found.provedIn.length || found.checked.length || found.mutants.length;
  return rows.length && (rows.some(hasResult) ? section("guarantees", "Guarantees", table)
    : fold("guarantees", "Guarantees", "Not checked in this run", table));
}
