// State graphs: a column for each distance from the initial state. The path to the chosen state is played below.

const SVG = "http://www.w3.org/2000/svg";

function drawn(tag, attributes, ...children) {
  const made = document.createElementNS(SVG, tag);
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
  made.append(...children);
  return made;
}

/** Lays out states in one column per depth, each near its predecessor. */
function layout(states) {
  const depths = [];
  states.forEach(({from}) => depths.push(from < 0 ? 0 : depths[from] + 1));
  const columns = depths.reduce((all, depth, i) => ((all[depth] ??= []).push(i), all), []);
  const most = Math.max(...columns.map(column => column.length));
  const places = [];
  columns.forEach((column, depth) => column.forEach((state, i) =>
    places[state] = {x: 20 + depth * 960 / (columns.length - 1), y: 10 + (i + 0.5) * Math.max(300, 6 * most) / column.length}));
  return {columns, places, height: 20 + Math.max(300, 6 * most)};
}

function graph(of) {
  const {columns, places, height} = layout(of.states);
  const line = (a, b) => `M${places[a].x.toFixed()} ${places[a].y.toFixed()}L${places[b].x.toFixed()} ${places[b].y.toFixed()}`;
  const way = drawn("path", {class: "way"});
  const picture = drawn("svg", {viewBox: `0 0 1000 ${height}`, tabindex: 0, role: "application",
    "aria-label": `State graph with ${counted(of.states.length, "state")}; use the arrow keys to select a state`},
    drawn("path", {class: "edges", d: of.edges.map(([a, b]) => line(a, b)).join("")}), way,
    ...places.map(({x, y}, i) => drawn("circle", {cx: x.toFixed(1), cy: y.toFixed(1), r: 3, "data-state": i})));
  const player = createPlayer(`Path in ${of.name}`);
  let chosen;

  function choose(state) {
    picture.querySelector(".chosen")?.classList.remove("chosen");
    picture.querySelector(`[data-state="${state}"]`).classList.add("chosen");
    chosen = state;
    const path = [];
    for (let i = state; i >= 0; i = of.states[i].from) {
      path.unshift(i);
    }
    way.setAttribute("d", path.slice(1).map((to, i) => line(path[i], to)).join(""));
    const states = statesOf(of);
    player.play({...of, notes: {}, states: path.map((i, at) => ({from: at - 1, step: of.states[i].step, vars: states[i]}))});
  }

  picture.addEventListener("click", event => event.target.dataset.state && choose(+event.target.dataset.state));
  picture.addEventListener("keydown", event => {
    const column = columns.find(states => states.includes(chosen));
    const next = {
      ArrowLeft: () => of.states[chosen].from,
      ArrowRight: () => of.states.findIndex(({from}) => from === chosen),
      ArrowUp: () => column[column.indexOf(chosen) - 1] ?? -1,
      ArrowDown: () => column[column.indexOf(chosen) + 1] ?? -1
    }[event.key]?.();
    if (next !== undefined) {
      event.preventDefault();
      next >= 0 && choose(next);
    }
  });
  queueMicrotask(() => choose(0));
  return [element("h4", {}, of.name), element("p", {}, `${counted(of.states.length, "state")}, in columns by their distance `
    + "from the initial state. Select a state to play the path to it."), element("div", {class: "graph"}, picture), player.element];
}
