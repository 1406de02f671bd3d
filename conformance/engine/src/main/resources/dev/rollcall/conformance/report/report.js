// The sections of the page. Each is made from the data of the run; one without data is left out.

const data = JSON.parse(document.getElementById("data").textContent);
const {verdict} = data;

const number = value => value.toLocaleString("en");
const mark = good => element("span", {class: good ? "good" : "bad", role: "img", "aria-label": good ? "ok" : "failed"},
  good ? "\u2713" : "\u2717");
const linkTo = (trace, step, text) => element("a", {href: `#${encodeURIComponent(trace.name)}/${step}`}, text);

function section(id, heading, ...children) {
  return element("section", {id, "aria-labelledby": `${id}-h`}, element("h2", {id: `${id}-h`}, heading), ...children);
}

/**
 * A table whose rows can be sorted by each column, and filtered by any text.
 *
 * @param columns headings
 * @param rows of texts, numbers and elements
 */
function dataTable(label, columns, rows) {
  const body = element("tbody", {}, rows.map(cells => element("tr", {}, cells.map((cell, i) =>
    element(i ? "td" : "th", {scope: i ? undefined : "row", class: typeof cell === "number" && "number"},
      typeof cell === "number" ? number(cell) : cell)))));
  const value = (row, i) => typeof rows[0][i] === "number" ? -row.cells[i].textContent.replaceAll(",", "")
    : row.cells[i].textContent;
  const heads = columns.map((heading, i) => element("th", {scope: "col", class: typeof rows[0]?.[i] === "number" && "number"},
    element("button", {type: "button", onclick: () => sort(i)}, heading)));
  function sort(i) {
    const again = heads[i].ariaSort === "ascending";
    heads.forEach(head => head.removeAttribute("aria-sort"));
    heads[i].ariaSort = again ? "descending" : "ascending";
    const sorted = [...body.rows].sort((a, b) => value(a, i) < value(b, i) ? -1 : value(a, i) > value(b, i) ? 1 : 0);
    body.append(...(again ? sorted.reverse() : sorted));
  }
  const left = element("output", {}, `${rows.length} rows`);
  const filter = element("input", {type: "search", "aria-label": `Filter ${label}`, placeholder: "filter", oninput() {
    const words = filter.value.toLowerCase().split(/\s+/);
    [...body.rows].forEach(row => row.hidden = !words.every(word => row.textContent.toLowerCase().includes(word)));
    left.textContent = `${[...body.rows].filter(row => !row.hidden).length} rows`;
  }});
  return [element("p", {class: "filter"}, filter, " ", left), element("div", {class: "scroller", tabindex: 0, role: "region",
    "aria-label": label}, element("table", {class: "data"}, element("thead", {}, element("tr", {}, heads)), body))];
}

function header() {
  if (!verdict) {
    const {heading, text} = data.text ?? {heading: "Traces"};
    return element("header", {}, element("h1", {}, heading),
      text ? element("pre", {tabindex: 0, "aria-label": heading}, text) : "");
  }
  const killed = (of, mutants) => mutants.length
    ? ` ${mutants.filter(mutant => mutant.killed).length} of ${mutants.length} mutants of ${of} were noticed.` : "";
  const ended = new Date(data.ended);
  return element("header", {},
    element("h1", {}, mark(verdict.verified), verdict.verified ? " Verified" : " Not verified"),
    element("p", {}, verdict.verified
      ? "Within the bounds of these models, every checked step of production is a step of the specification."
      : "The first failure is explained below. Others may follow from it."),
    element("p", {class: "quiet"}, `${verdict.set} models, seed ${verdict.seed}, ${verdict.seconds.toFixed(1)} s, ended `,
      element("time", {datetime: data.ended}, ended.toLocaleString("en-GB", {dateStyle: "medium", timeStyle: "short"})),
      `.${killed("the specification", verdict.specMutants)}${killed("production", verdict.productionMutants)}`,
      verdict.notRun.map(part => ` Not run: ${part.name} (${part.reason}).`)));
}

/** What to run to see a failure again. */
function command(text) {
  const copy = element("button", {type: "button", onclick: () =>
    navigator.clipboard.writeText(text).then(() => copy.textContent = "copied")}, "copy");
  return element("p", {class: "command"}, "See it again: ", element("code", {}, text), " ", copy);
}

/** The definition that forbids a step, with the lines of the guards that are false. */
function definition({module, line, text}, guards) {
  const isFalse = at => guards.some(guard => guard.module === module && guard.line === at);
  return element("pre", {tabindex: 0, "aria-label": `From ${module}.tla`}, text.split("\n").map((words, i) =>
    element(isFalse(line + i) ? "mark" : "span", {}, `${`${line + i}`.padStart(4)}  ${words}\n`)));
}

function failure(trace) {
  const {tried, unproved, story, command: again} = trace.notes;
  const {guards, definitions} = trace.comment;
  return element("article", {},
    element("h3", {}, ...(tried && guards.length
      ? ["Production takes ", element("code", {}, tried), " where the specification forbids it"]
      : [findingOf(trace.notes)])),
    unproved && story ? element("p", {}, story) : "",
    ...brokenGuards(guards), ...definitions.map(text => definition(text, guards)),
    again ? command(again) : "",
    element("p", {}, linkTo(trace, trace.states.length - (tried ? 0 : 1), unproved ? "See the states before and after this step"
      : `Play the ${trace.states.length - 1} steps that lead there`)));
}

const isFailure = ({notes}) => findingOf(notes);
const isFirstProblem = ({notes}) => Number(verdict?.problems[0]?.startsWith(notes.unproved) ?? 0);
data.traces.sort((a, b) => isFirstProblem(b) - isFirstProblem(a));

function failures() {
  const failed = data.traces.filter(isFailure);
  const problems = verdict?.problems ?? [];
  return (failed.length || problems.length) && section("failures", "What failed", ...failed.slice(0, 1).map(failure),
    problems.length ? element("h3", {}, "All problems") : "", element("ol", {}, problems.map(problem => {
      const [first, ...rest] = problem.split("\n");
      return element("li", {}, rest.length ? element("details", {}, element("summary", {}, first),
        element("pre", {tabindex: 0, "aria-label": "Details"}, rest.join("\n").trim())) : first);
    })));
}

function traces() {
  const groups = Map.groupBy(data.traces, trace => trace.comment.group);
  const choice = element("select", {"aria-label": "Trace", onchange: () => player.play(data.traces[choice.value], 0)},
    [...groups].map(([group, members]) => element("optgroup", {label: group},
      members.map(trace => element("option", {value: data.traces.indexOf(trace)}, trace.name)))));
  const link = element("a", {}, "Link to this step");
  const player = createPlayer("Trace", (trace, step) => {
    choice.value = data.traces.indexOf(trace);
    link.href = `#${encodeURIComponent(trace.name)}/${step}`;
  });
  const made = section("traces", "Play a trace", element("p", {}, choice, " ", link), player.element);
  const follow = () => {
    const [name, step] = decodeURIComponent(location.hash.slice(1)).split("/");
    const linked = data.traces.find(trace => trace.name === name);
    if (linked) {
      player.play(linked, +step);
      made.scrollIntoView();
    }
    return linked;
  };
  addEventListener("hashchange", follow);
  // Only what is in the page has a size.
  const [first] = isFailure(data.traces[0]) ? data.traces
    : data.traces.toSorted((a, b) => b.states.length - a.states.length);
  queueMicrotask(() => follow() ?? player.play(first));
  return made;
}

/** The shortest witness that takes the most of the actions in which mutants break a property, at the last of these. */
function witness(mutants) {
  const actions = new Set(mutants.flatMap(mutant => data.actionsWith[mutant.name.split(".")[0]] ?? []));
  const found = data.traces.filter(trace => !isFailure(trace)).map(trace => {
    const taken = trace.states.map(state => state.step.split("(")[0]);
    return {trace, count: new Set(taken.filter(action => actions.has(action))).size,
      step: taken.findLastIndex(action => actions.has(action))};
  }).sort((a, b) => b.count - a.count || a.step - b.step)[0];
  return found?.count ? linkTo(found.trace, found.step, found.trace.name) : "";
}

/** The first of some names, and how many there are besides. */
function few(names) {
  return names.slice(0, 2).join(", ") + (names.length > 2 ? ` and ${names.length - 2} more` : "");
}

function properties() {
  const {models} = verdict;
  const names = [...new Set(models.flatMap(model => model.properties))];
  const state = (model, name) => !model.properties.includes(name) ? ["", ""]
    : model.violated === name ? ["\u2717", "violated"] : model.explored ? ["\u2022", "holds"] : ["?", "not decided"];
  const rows = names.map(name => {
    const checked = models.filter(model => model.properties.includes(name));
    const sum = field => checked.reduce((total, model) => total + model[field], 0);
    const mutants = verdict.specMutants.filter(mutant => mutant.killed && mutant.by === name);
    return element("tr", {}, element("th", {scope: "row"}, name),
      models.map(model => {
        const [sign, text] = state(model, name);
        return element("td", {class: `cell ${text === "violated" ? "bad" : ""}`},
          sign && element("span", {role: "img", "aria-label": text, title: `${name} ${text} in ${model.name}`}, sign));
      }),
      element("td", {class: "number"}, number(sum("distinct"))), element("td", {class: "number"}, number(sum("transitions"))),
      element("td", {}, few(mutants.map(mutant => mutant.name))), element("td", {}, witness(mutants)));
  });
  return section("properties", "Properties and models",
    element("p", {}, "A dot: TLC found that the property holds in all states of the model. Each mutant is the specification "
      + "with one guard changed, in which TLC refutes the property. The witness is a trace in which that guard matters."),
    element("div", {class: "scroller", tabindex: 0, role: "region", "aria-label": "Properties and models"},
      element("table", {class: "matrix"}, element("thead", {}, element("tr", {}, element("th", {scope: "col"}, "property"),
        models.map(model => element("th", {scope: "col", class: "turned"}, element("span", {}, model.name))),
        ["states", "transitions", "refuted in mutants", "witness"].map(text => element("th", {scope: "col"}, text)))),
        element("tbody", {}, rows))),
    element("h3", {}, "Models"),
    ...dataTable("Models", ["model", "bounds", "states", "transitions", "depth", "seconds", "steps of production", "refused"],
      models.map(model => {
        const explored = verdict.explorations.find(row => row.name === model.name);
        return [element("span", {}, mark(model.passed && (explored?.passed ?? true)), " ", model.name), model.about,
          model.distinct, model.transitions, model.depth, Math.round(model.seconds), explored?.performed ?? 0,
          explored?.refused ?? 0];
      })),
    ...models.flatMap(model => (model.warnings ?? []).map(warning => element("p", {}, `${model.name}: ${warning}.`))));
}

/** What is proved of each property, in all proofs. */
function proofs() {
  return section("proofs", "Proved for any size",
    element("p", {}, "What is proved holds for any values of the constants, so for systems of any size: Z3 has shown that each "
      + "step keeps the invariants. TLC checks the rest, within the bounds of the models."),
    ...dataTable("Proofs", ["property", "proof of", "result", "reason"], verdict.proofs.flatMap(proof =>
      proof.properties.map(({name, status, reason}) => [element("span", {}, status === "left" ? "" : mark(status === "proved"),
        " ", name), proof.name, {proved: "proved", open: "not proved", left: "left to TLC"}[status], reason]))),
    element("p", {class: "quiet"}, verdict.proofs.map(proof =>
      `${proof.name}: ${number(proof.formulas)} formulas in ${proof.seconds.toFixed(1)} s. `
        + (proof.crossCheck ? `${proof.crossCheck.text}. ` : ""))));
}

function actions() {
  const names = [...new Set([...Object.keys(verdict.specTaken), ...Object.keys(verdict.productionTaken)])].sort();
  return section("actions", "Actions",
    element("p", {}, "How often TLC and production took each action, and for which reasons production refused it where the "
      + "specification forbids it."),
    ...dataTable("Actions", ["action", "specification", "production", "refused", "reasons"], names.map(name => {
      const refused = Object.entries(verdict.refusals[name] ?? {});
      return [name, verdict.specTaken[name] ?? 0, verdict.productionTaken[name] ?? 0,
        refused.reduce((sum, [, count]) => sum + count, 0),
        element("span", {}, refused.map(([reason, count]) => element("span", {class: "reason"}, `${reason} `,
          element("span", {class: "quiet"}, number(count)), " ")))];
    })));
}

function code() {
  const mutants = new Map(verdict.specMutants.map(mutant => [mutant.name, mutant.by]));
  return section("code", "Specification and code",
    element("p", {}, "Each action, its class, and the guards that the class checks in this order. Without a guard, the "
      + "specification breaks the property; small sets leave out some of these checks."),
    ...data.code.map(({code: {action, type, refusals}, definitions}) => element("details", {},
      element("summary", {}, `${action}: `, element("code", {}, type)),
      ...dataTable(`Guards of ${action}`, ["guard", "refusal", "property"], Object.entries(refusals)
        .map(([guard, refusal]) => [guard, refusal, mutants.get(`${action}.${guard}`) ?? ""])),
      ...definitions.map(text => definition(text, [])))));
}

function mutants() {
  const rows = (of, list) => list.map(mutant =>
    [element("span", {}, mark(mutant.killed), " ", mutant.name), of, mutant.by, mutant.checks.join(", ")]);
  return section("mutants", "Mutants",
    element("p", {}, "One guard less each: the checks must notice it."),
    ...dataTable("Mutants", ["mutant", "of", "noticed by", "checks"],
      [...rows("specification", verdict.specMutants), ...rows("production", verdict.productionMutants)]));
}

document.body.append(header(), element("main", {}, ...[
  failures(),
  data.traces.length && traces(),
  verdict?.models.length && properties(),
  verdict?.proofs?.length && proofs(),
  verdict && Object.keys(verdict.specTaken).length && actions(),
  verdict?.specMutants.length && mutants(),
  verdict && data.code?.length && code(),
  data.graphs.length && section("graphs", "State graphs", ...data.graphs.flatMap(graph))].filter(Boolean)));
