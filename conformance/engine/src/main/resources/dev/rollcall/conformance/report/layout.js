// Building blocks of the report: result icons, collapsible sections and tables.

const data = JSON.parse(document.getElementById("data").textContent);
const {verdict} = data;

const number = value => value.toLocaleString("en");
const counted = (count, one, many = `${one}s`) => `${number(count)} ${count === 1 ? one : many}`;
const sum = (rows, field) => rows.reduce((total, row) => total + row[field], 0);
const linkTo = (trace, step, text) => element("a", {href: `#${encodeURIComponent(trace.name)}/${step}`}, text);

/** Renders a result icon: true for passed, false for failed, undefined for no result, which the caller explains. */
function mark(passed) {
  const [style, label, sign] = passed === undefined ? ["quiet", "no result", "\u2013"]
    : passed ? ["good", "ok", "\u2713"] : ["bad", "failed", "\u2717"];
  return element("span", {class: `result ${style}`, role: "img", "aria-label": label}, sign);
}

const marked = (passed, name) => element("span", {}, mark(passed), " ", breakable(name),
  passed === undefined ? element("small", {class: "quiet"}, " (not established)") : "");

/** Renders a section that is always expanded. */
function section(id, heading, ...children) {
  return element("section", {id, "aria-labelledby": `${id}-h`}, element("h2", {id: `${id}-h`}, heading), ...children);
}

/** Renders a collapsed section that shows its heading and a one-line summary. */
function fold(id, heading, summary, ...children) {
  return element("details", {id, class: "fold"},
    element("summary", {}, element("h3", {}, heading), element("span", {}, summary)), ...children);
}

/** Renders a table that becomes a list of labelled values on narrow screens. */
function stackingTable(style, label, columns, heads, rows) {
  return element("table", {class: `stacks ${style}`, "aria-label": label}, element("thead", {}, element("tr", {}, heads)),
    element("tbody", {}, rows.map(cells => element("tr", {}, cells.map((cell, i) => element(i ? "td" : "th",
      {scope: i ? undefined : "row", "data-label": columns[i], class: typeof cell === "number" && "number"},
      typeof cell === "number" ? number(cell) : cell))))));
}

/** Renders a sortable, filterable table. Cells may be strings, numbers or elements. */
function dataTable(label, columns, rows) {
  const isNumeric = i => rows.some(row => typeof row[i] === "number");
  const value = (row, i) => isNumeric(i) ? -row.cells[i].textContent.replaceAll(",", "") : row.cells[i].textContent;
  const heads = columns.map((heading, i) => element("th", {scope: "col", class: isNumeric(i) && "number"},
    element("button", {type: "button", onclick: () => sort(i)}, heading)));
  const table = stackingTable("data", label, columns, heads, rows);
  const [body] = table.tBodies;
  function sort(i) {
    const again = heads[i].ariaSort === "ascending";
    heads.forEach(head => head.removeAttribute("aria-sort"));
    heads[i].ariaSort = again ? "descending" : "ascending";
    const sorted = [...body.rows].map(row => [value(row, i), row]).sort(([a], [b]) => a < b ? -1 : a > b ? 1 : 0)
      .map(([, row]) => row);
    body.append(...(again ? sorted.reverse() : sorted));
  }
  const left = element("output", {}, counted(rows.length, "row"));
  const filter = element("input", {type: "search", "aria-label": `Filter ${label}`, placeholder: "Filter", oninput() {
    const words = filter.value.toLowerCase().split(/\s+/);
    [...body.rows].forEach(row => row.hidden = !words.every(word => row.textContent.toLowerCase().includes(word)));
    left.textContent = counted([...body.rows].filter(row => !row.hidden).length, "row");
  }});
  return [element("p", {class: "filter"}, filter, " ", left), table];
}

/** Renders a count that expands to the list of names. */
function namesBehind(summary, names) {
  return names.length ? element("details", {}, element("summary", {}, summary), names.join(", ")) : "";
}

/** Renders a TLA+ definition, and highlights the lines of the given guards. */
function definition({module, line, text}, guards) {
  const isMarked = at => guards.some(guard => guard.module === module && guard.line === at);
  return element("pre", {}, text.split("\n").map((words, i) =>
    element(isMarked(line + i) ? "mark" : "span", {class: "line"}, `${`${line + i}`.padStart(4)}  ${words}\n`)));
}

function navigation(main) {
  return element("nav", {"aria-label": "Sections"}, [...main.querySelectorAll("#failures, #accepted, #guarantees, .fold")].map(part =>
    element("a", {href: `#${part.id}`, onclick: () => part.open = true}, part.querySelector("h2, h3").textContent)));
}
