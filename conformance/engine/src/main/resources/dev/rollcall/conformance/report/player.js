// The trace player: a timeline with one lane per process, next to the state at the selected step.

/** Creates a DOM element. Attributes that start with "on" become event listeners. */
function element(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      made.addEventListener(name.slice(2), value);
    } else if (value !== undefined && value !== false) {
      made.setAttribute(name, value === true ? "" : value);
    }
  }
  made.append(...children.flat(Infinity).filter(child => child !== undefined));
  return made;
}

/** Renders a comment of the specification, in which backticks enclose code. */
function prose(text) {
  return text.split(/`([^`\s](?:[^`]*[^`\s])?)`/).map((part, i) => i % 2 ? element("code", {}, part) : part);
}

// Values use ITF: {"#set": []}, {"#map": [[key, value]]}, {"#bigint": ""}, arrays, records, strings and booleans.

/** Formats a value in TLA+ syntax. As in Value.literal, a plain name has no quotes. */
function show(value) {
  if (typeof value === "string") {
    return /^("?)(?!(TRUE|FALSE|-?\d+)\1$)[\w.-]+\1$/.test(value) ? value : JSON.stringify(value);
  } else if (typeof value !== "object") {
    return value === true ? "TRUE" : value === false ? "FALSE" : String(value);
  } else if (Array.isArray(value)) {
    return `<<${value.map(show).join(", ")}>>`;
  } else if ("#set" in value) {
    return `{${value["#set"].map(show).join(", ")}}`;
  } else if ("#map" in value) {
    return `(${value["#map"].map(([key, of]) => `${show(key)} :> ${show(of)}`).join(" @@ ")})`;
  }
  return value["#bigint"] ?? value["#unserializable"]?.replace(/.*/s, "(not written: $&)")
    ?? `[${Object.entries(value).map(([key, of]) => `${show(key)} |-> ${show(of)}`).join(", ")}]`;
}

/** Returns the key-value pairs of a function or record; undefined for any other value. */
function entries(value) {
  if (typeof value !== "object" || Array.isArray(value) || "#set" in value || "#bigint" in value
      || "#unserializable" in value) {
    return undefined;
  }
  return (value["#map"] ?? Object.entries(value)).map(([key, of]) => [show(key), of]);
}

/** Formats a value compactly. Returns "" for defaults: FALSE, 0, None, empty collections and functions of these. */
function brief(value = "") {
  const parts = entries(value);
  if (parts) {
    return parts.filter(([, of]) => brief(of)).map(([key, of]) => `${key}: ${brief(of)}`).join(", ");
  }
  const text = value["#set"]?.map(show).join(", ") ?? show(value);
  return ["FALSE", "0", "None", "<<>>", '""'].includes(text) ? "" : text;
}

/** Returns the innermost paths at which two values differ. */
function differences(path, before, after) {
  if (show(before) === show(after)) {
    return [];
  }
  const old = new Map(entries(before));
  const parts = entries(after);
  return parts && parts.length === old.size && parts.every(([key]) => old.has(key))
    ? parts.flatMap(([key, value]) => differences(`${path}[${key}]`, old.get(key), value))
    : [{path, before: show(before), after: show(after)}];
}

/** Expands a trace's per-step changes into complete states. */
function statesOf(trace) {
  const states = [];
  for (const {from, vars} of trace.states) {
    states.push({...states[from], ...vars});
  }
  return states;
}

/** Returns the lane names: the most common function domain, such as the nodes, and all domains that overlap it. */
function lanesOf(state) {
  const domains = Object.values(state).map(entries).filter(Boolean).map(of => of.map(([key]) => key));
  const count = domain => domains.filter(other => String(other) === String(domain)).length;
  const most = domains.toSorted((a, b) => count(b) - count(a))[0] ?? [];
  return [...new Set(domains.filter(domain => domain.some(name => most.includes(name))).flat())].sort();
}

/**
 * Returns the tracks of each lane. A track has one string per state, which is empty where nothing is drawn. Functions
 * are drawn in the lanes of their arguments, sets in the lanes of their members, and the rest in the shared lane "".
 */
function drawing(states) {
  const end = states.at(-1);
  const names = lanesOf(end);
  const lanes = new Map(["", ...names].map(name => [name, []]));
  const add = (lane, label, {variable, style, rest}, textOf) => {
    const texts = states.map(state => textOf(state[variable])).map(text => text === rest ? "" : text);
    if (texts.some(Boolean)) {
      lanes.get(lane).push({label, style, texts});
    }
  };
  const isOfLanes = member => (member["#set"] ?? [member]).every(part => names.includes(show(part)));
  const declared = data.tracks.filter(track => track.variable in end);
  for (const track of declared.length > 1 ? declared
    : Object.keys(end).map(name => ({variable: name, label: name, style: "plain"}))) {
    const keys = entries(end[track.variable])?.map(([key]) => key) ?? [];
    const members = states.flatMap(state => state[track.variable]?.["#set"] ?? []);
    if (keys.some(key => names.includes(key))) {
      keys.forEach(key => add(key, track.label, track, value => brief(new Map(entries(value)).get(key))));
    } else if (members.length && members.every(isOfLanes)) {
      for (const member of new Set(members.map(show))) {
        const isLane = names.includes(member);
        add(isLane ? member : "", isLane ? track.label : `${track.label} ${member}`, track,
          value => value["#set"].some(other => show(other) === member) ? "TRUE" : "");
      }
    } else {
      add("", track.label, track, brief);
    }
  }
  return lanes;
}

/** Allows line breaks between the words of a camel-case name. */
function breakable(name) {
  return name.split(/(?<=[a-z])(?=[A-Z])/).flatMap(word => [word, element("wbr")]);
}

/** Labels a step in a lane: the first lane among its parameters shows the action, the others refer to that lane. */
function eventIn(lane, step, names) {
  const [action, rest = ""] = step.split(/\((.*)/);
  const named = (rest.match(/[\w.-]+/g) ?? []).flatMap(word => [word, show(word)].find(it => names.includes(it)) ?? []);
  if ((named[0] ?? "") === lane) {
    return [...breakable(action), " ", named.slice(1).join(" ")];
  }
  return named.includes(lane) ? [`\u2190 ${named[0]}`] : [];
}

/** Renders the timeline as a table, with a column per step and a group of rows per lane. */
function timeline(states, steps, failed) {
  const lanes = drawing(states);
  const names = [...lanes.keys()].filter(Boolean);
  const table = element("table", {class: "timeline", style: `--steps: ${steps.length}`},
    element("thead", {}, element("tr", {}, element("th", {scope: "col"}, "step"),
      steps.map((step, i) => element("th", {scope: "col", class: i === failed && "bad"}, i === failed ? `${i} \u2717` : i)))));
  for (const [lane, tracks] of lanes) {
    const events = steps.map((step, i) =>
      element("td", {class: i === failed && "bad"}, i ? eventIn(lane, step, names) : []));
    if (lane || tracks.length || events.some(event => event.textContent)) {
      table.append(element("tbody", {},
        element("tr", {class: "events"}, element("th", {scope: "rowgroup"}, lane || "shared"), events),
        tracks.map(track => element("tr", {}, element("th", {scope: "row"}, track.label), bars(track, steps.length)))));
    }
  }
  return table;
}

/** Renders a track, merging consecutive equal values into one cell. */
function bars({texts, style}, length) {
  const cells = [];
  for (let begin = 0, end; begin < length; begin = end) {
    const at = i => texts[Math.min(i, texts.length - 1)];
    for (end = begin + 1; end < length && at(end) === at(begin);) {
      end++;
    }
    const text = at(begin);
    cells.push(element("td", {colspan: end - begin, class: text && `bar ${style}`},
      text && element("div", {title: text}, element("span", {class: text === "TRUE" && "unseen"}, text === "TRUE" ? "yes" : text))));
  }
  return cells;
}

/** Returns the failure message of a trace; undefined if the trace is not a failure. */
function findingOf({unproved, divergence, violates}) {
  return unproved ?? divergence ?? (violates && `${violates} is violated`);
}

/** Returns how an infinite counterexample continues; undefined if the trace fails at its last step. */
function endingOf({divergence, ending}) {
  return divergence ? undefined : ending;
}

function plainTable(headings, rows) {
  return element("table", {}, element("thead", {}, element("tr", {}, headings.map(text => element("th", {scope: "col"}, text)))),
    element("tbody", {}, rows.map(row => element("tr", {}, row.map(cell => element("td", {}, cell))))));
}

function guardsWithValues(guards, heading, result) {
  return guards.map(({formula, module, line, values}) => element("p", {class: "guard"},
    element("strong", {class: "bad"}, `${heading}: `, element("code", {}, formula)),
    ` ${result} (${module}.tla, line ${line})`,
    Object.entries(values).map(([name, value]) => element("code", {class: "value"}, `${name} = ${value}`))));
}

/** Renders the guards that were false when the implementation took the step. */
const brokenGuards = guards => guardsWithValues(guards, "Broken guard", "is false in this state");

/** Renders the edited guards that allowed the last step of a counterexample. */
const enablingGuards = guards => guardsWithValues(guards, "Changed guard", "is true before the last step");

/**
 * Creates an empty trace player.
 *
 * @param onstep is called with each step that is shown
 * @returns {{element, play}} play(trace, step) shows a trace at the given step, by default the last
 */
function createPlayer(label, onstep = () => {}) {
  const scroller = element("div", {class: "scroller", tabindex: 0, role: "region", "aria-label": `${label}: timeline`});
  const slider = element("input", {type: "range", min: 0, "aria-label": `${label}: step`, oninput: () => go(+slider.value)});
  const story = element("p", {class: "story"});
  const beside = element("div", {class: "state", "aria-live": "polite"});
  const whole = element("div", {class: "player"}, story, slider, element("div", {class: "stage"}, scroller, beside));
  let trace, states, steps, failed;

  function play(next, step) {
    trace = next;
    states = statesOf(trace);
    steps = trace.states.map(state => state.step);
    const {tried, story: told, unproved, evaluation} = trace.notes;
    if (tried) {
      steps.push(tried);
    } else if (unproved && steps.length > 1) {
      steps[0] = evaluation === "confirmed" ? "All invariants hold" : "First state";
    }
    failed = findingOf(trace.notes) && !endingOf(trace.notes) ? steps.length - 1 : -1;
    story.replaceChildren([told ?? [], trace.comment.remarks].flat().join(" "));
    slider.max = steps.length - 1;
    scroller.replaceChildren(timeline(states, steps, failed), element("div", {class: "now"}));
    go(Math.min(step ?? steps.length - 1, steps.length - 1));
  }

  function go(step) {
    slider.value = step;
    slider.setAttribute("aria-valuetext", `${step} of ${steps.length - 1}: ${steps[step]}`);
    scroller.style.setProperty("--now", step);
    centre();
    beside.replaceChildren(...state(step));
    onstep(trace, step);
  }

  function centre() {
    const now = scroller.lastChild;
    if (now) {
      const width = now.offsetWidth;
      scroller.scrollLeft = width * (slider.value - Math.floor((scroller.clientWidth / width - 2) / 2));
    }
  }

  /** Renders the details of a step: its failure, if any, its changes, and the full state. */
  function state(step) {
    const now = states[Math.min(step, states.length - 1)];
    const before = step < states.length && states[trace.states[step].from];
    const changes = before ? Object.keys(now).flatMap(name => differences(name, before[name], now[name])) : [];
    return [
      element("h4", {}, `${step} of ${steps.length - 1}: `, element("code", {}, steps[step])),
      step === failed ? element("p", {class: "bad"}, "\u2717 ", headline(trace)) : "",
      ...(step === failed ? brokenGuards(trace.comment.guards) : []),
      ...(step === failed ? enablingGuards(trace.comment.changedGuards) : []),
      step === failed && trace.notes.details ? element("details", {}, element("summary", {}, "Details"),
        element("pre", {}, trace.notes.details)) : "",
      changes.length ? plainTable(["Changed", "Before", "After"],
        changes.map(change => [change.path, change.before, change.after].map(text => element("code", {}, text)))) : "",
      step === steps.length - 1 && endingOf(trace.notes) ? element("pre", {}, trace.notes.ending) : "",
      element("details", {open: !before && step < states.length}, element("summary", {}, "All variables"),
        plainTable(["Variable", "Value"],
          Object.entries(now).map(([name, value]) => [element("code", {}, breakable(name)), element("code", {}, show(value))])))];
  }

  // A collapsed player has no width, so centre the timeline again when it is resized.
  new ResizeObserver(centre).observe(scroller);
  scroller.addEventListener("click", event => {
    const columns = [...scroller.querySelectorAll("thead th")].slice(1);
    const column = columns.findIndex(cell => event.clientX < cell.getBoundingClientRect().right);
    go(column < 0 ? columns.length - 1 : column);
  });
  whole.addEventListener("keydown", event => {
    const way = {ArrowLeft: -1, ArrowRight: 1}[event.key];
    if (way && event.target !== slider) {
      event.preventDefault();
      go(Math.max(0, Math.min(steps.length - 1, +slider.value + way)));
    }
  });
  return {element: whole, play};
}
