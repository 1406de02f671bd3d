// The failure section: the first failure in full, with the implementation's state next to the specification's.

const isFailure = ({notes}) => findingOf(notes);
const violationsOf = ({notes}) => notes.violations ? notes.violations.split("\n") : [];

/** The text before and after the name of the step, by ReplayResult.Kind. */
const DIVERGENCES = {
  REFUSED: ["The implementation refuses ", ", which the specification allows"],
  CRASHED: ["The implementation throws an exception in ", ""],
  STATE_DIFFERS: ["After ", ", the implementation's state differs from the specification's"],
  INVARIANT_VIOLATED: ["In the state after ", ", the implementation violates a property"],
  PERFORMED_THOUGH_DISABLED: ["The implementation takes ", " where the specification forbids it"],
  CHANGED_THOUGH_REFUSED: ["The implementation refuses ", " but changes its state"],
  HIDDEN_STATE_DIFFERS: ["After ", ", the implementation's hidden state depends on the path taken"],
  NOT_ONE_EXECUTION: ["After an unknown commit outcome, ", " does not take effect exactly once"],
  RETURN_DIFFERS: ["", " returns a different value than the specification"],
  UNDECLARED_READ: ["", " reads keys that it has not declared, which costs an extra round trip"],
  TORN: ["After an injected store failure, ", " leaves the implementation's state changed"]
};

function headline({notes, states, comment}) {
  const words = DIVERGENCES[notes.kind ?? (notes.tried && comment.guards.length && "PERFORMED_THOUGH_DISABLED")];
  return words ? [words[0], element("code", {}, notes.tried ?? states.at(-1).step), words[1]] : [findingOf(notes)];
}

/** Renders the command that reproduces a failure, with a copy button. */
function command(text) {
  const copy = element("button", {type: "button", onclick: () =>
    navigator.clipboard.writeText(text).then(() => copy.textContent = "Copied")}, "Copy");
  return element("p", {class: "command"}, "To reproduce: ", element("code", {}, text), " ", copy);
}

/** Returns the differences between two states by timeline lane, plus the unchanged tracked values for context. */
function comparedRows(specified, actual) {
  const names = lanesOf(specified);
  const lanes = new Map(["", ...names].map(name => [name, []]));
  for (const [variable, value] of Object.entries(specified)) {
    const track = data.tracks.find(each => each.variable === variable);
    const parts = entries(value) ?? [];
    const others = new Map(entries(actual[variable]));
    const isByLane = parts.length && parts.length === others.size
      && parts.every(([key]) => names.includes(key) && others.has(key));
    for (const [lane, path, left, right] of isByLane
      ? parts.map(([key, of]) => [key, `${variable}[${key}]`, of, others.get(key)]) : [["", variable, value, actual[variable]]]) {
      lanes.get(lane).push(...differences(path, left, right));
      if (track && brief(left) && show(left) === show(right)) {
        lanes.get(lane).push({path, before: show(left), after: show(right)});
      }
    }
  }
  return [...lanes].filter(([, rows]) => rows.length);
}

/** Renders the final spec and implementation states side by side; undefined if the trace lacks the latter. */
function comparison(trace) {
  const {implementation, tried} = trace.notes;
  if (!implementation) {
    return undefined;
  }
  const specified = statesOf(trace).at(-1);
  const row = ({path, before, after}) => element("tr", {class: before !== after && "differs"},
    element("th", {scope: "row"}, breakable(path)), element("td", {}, element("div", {}, before)),
    element("td", {}, before === after ? "" : element("span", {role: "img", "aria-label": "differs from"}, "\u2260")),
    element("td", {}, element("div", {}, after)));
  const head = (text, detail) => element("th", {scope: "col"}, text, " ", element("small", {}, detail));
  return element("table", {class: "comparison", "aria-label": "State of the specification and of the implementation"},
    element("thead", {}, element("tr", {}, element("td"), head("Specification", tried ? "unchanged" : "after the step"),
      element("td"), head("Implementation", "after the step"))),
    comparedRows(specified, {...specified, ...JSON.parse(implementation)}).map(([lane, rows]) => element("tbody", {},
      element("tr", {}, element("th", {scope: "rowgroup", colspan: 4}, lane || "shared")), rows.map(row))));
}

/** Renders the class that the verdict's answer blames, if it blames one. */
function javaClass() {
  const name = verdict?.answer.text.match(/^Java class: (.*)/m)?.[1];
  return name ? element("p", {}, element("strong", {class: "bad"}, "Java class: "), element("code", {}, name)) : "";
}

function failure(trace) {
  const {tried, unproved, story, details, kind, command: again} = trace.notes;
  const {guards, changedGuards, definitions, remarks} = trace.comment;
  const states = comparison(trace);
  const outdated = details?.match(/^(Outdated read: )(.*(?:\n  .*)*)/m);
  const isExplained = ["INVARIANT_VIOLATED", "UNDECLARED_READ"].includes(kind)
    || (states && ["STATE_DIFFERS", "PERFORMED_THOUGH_DISABLED"].includes(kind));
  return element("article", {}, element("h3", {}, headline(trace)), element("div", {class: states && "beside"},
    element("div", {},
      unproved && story ? element("p", {}, story) : "",
      endingOf(trace.notes) ? element("pre", {}, `The behaviour takes ${counted(trace.states.length - 1, "step")}, `,
        trace.notes.ending) : "",
      javaClass(),
      brokenGuards(guards),
      enablingGuards(changedGuards),
      remarks.map(text => element("p", {}, text)),
      outdated ? element("p", {}, element("strong", {class: "bad"}, outdated[1]), outdated[2]) : "",
      violationsOf(trace).map(text => element("p", {}, element("strong", {class: "bad"}, "Violated: "), text)),
      definitions.map(text => definition(text, [...guards, ...changedGuards])),
      again ? command(again) : "",
      element("p", {}, linkTo(trace, 0, unproved ? "Show the states before and after this step"
        : `Play the trace from the start (${counted(trace.states.length - (tried ? 0 : 1), "step")})`)),
      details ? element("details", {open: !isExplained}, element("summary", {}, "Details"), element("pre", {}, details)) : ""),
    states));
}

function failures() {
  const [first] = data.traces.filter(isFailure);
  const problems = verdict?.problems ?? [];
  const list = element("ol", {}, problems.map((problem, i) => {
    const [line, ...rest] = problem.split("\n");
    return element("li", {}, rest.length ? element("details", {open: !first && !i}, element("summary", {}, line),
      element("pre", {}, rest.join("\n").replace(/^\n+/, ""))) : line);
  }));
  const {text: answer, trace} = verdict?.answer ?? {};
  // Show the failing trace only if it is the root cause; otherwise it appears in the list of problems.
  const cause = first && (trace || !answer) ? failure(first) : answer ? element("pre", {}, answer) : list;
  const changed = trace && answer.match(/^Changed definitions: .*(\n  \S.*)*/m);
  // After an edit that breaks a property, the mutants that no longer apply name the guard that is gone.
  const isListOpen = problems.length > 1 && (!answer || Boolean(changed && verdict.answer.kind === "specification"));
  return (first || problems.length) && section("failures", "What failed",
    changed ? element("p", {}, changed[0]) : "", cause,
    cause !== list && problems.length ? element("details", {open: isListOpen},
      element("summary", {}, `All problems (${problems.length})`), list) : "");
}
