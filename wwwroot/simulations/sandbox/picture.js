// The cluster at one moment, and the past below it. Amber is what happens now; other colors are terms or owners.
import { widthOf } from "../stage/paint.js";
import { between, clamp } from "./layout.js";

const hues = ["#8fb4ff", "#c9a2ff", "#6fd3e3", "#efb0dc", "#b9c6e6", "#d3c07a", "#93c7b6"];
const [lit, bad, good, ink, dark] = ["#ffd479", "#ff8e86", "#7fd7a5", "#eef1fb", "#10162a"];
const color = (hue) => (hue ? hues[(hue - 1) % hues.length] : "#a5b0d2");
const move = ([x, y]) => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
const line = ([x1, y1], [x2, y2], more) => ["line", { x1, y1, x2, y2, ...more }];
const ring = (r, stroke, width, more) => ["circle", { r, fill: "none", stroke, "stroke-width": width, ...more }];
const button = (label, isReachable, isInert) =>
  (isInert ? {} : { role: "button", "aria-label": label, tabindex: isReachable ? 0 : -1 });
const words = (text, ...looks) =>
  ["text", Object.assign({ fill: ink, "font-size": 12.5, "font-weight": 560 }, ...looks), text];
const [middle, inverse, soft] = [{ "text-anchor": "middle" }, { fill: "#161b30" }, { fill: "#a5b0d2" }];
// A button's label is a whole sentence, so its short caption lies on top of it instead of inside.
const captioned = (key, spot, shape, ...caption) => ["g", { key, transform: move(spot) },
  shape, ["g", { "aria-hidden": "true", "pointer-events": "none" }, caption]];

export const flightName = ({ badge, from, to }, { nodes }) =>
  `${badge.name} from ${nodes[from].name} to ${nodes[to].name}`;
export const linkName = ({ ends }, { nodes }) => ends.map((id) => nodes[id].name).join(" and ");

function wire(link, moment, { put }, { near, isPaused, isInert }) {
  const [a, b] = link.ends.map(put);
  const isNear = near?.link === link.key;
  const torn = { stroke: bad, "stroke-width": isNear ? 3 : 2, "stroke-dasharray": "4 5" };
  const label = `${link.isCut ? "Reconnect" : "Cut"} ${linkName(link, moment)}`;
  return ["g", { key: link.key, ...button(label, isPaused, isInert), "data-link": link.key }, link.isCut
    ? [line(a, between(a, b, 0.38), torn), line(between(a, b, 0.62), b, torn)]
    : line(a, b, { stroke: isNear ? ink : "#46558f", "stroke-width": isNear ? 3 : 1.5 })];
}

function message(flight, moment, { way }, { near, isPaused, isInert }) {
  const { id, badge: { text, hue }, held, delay } = flight;
  const [width, fill] = [14 + 8 * text.length, hue ? color(hue) : ink];
  const isWaiting = delay > 0 && moment.at >= held && moment.at < held + delay;
  const label = `Drop the ${flightName(flight, moment)}`;
  return captioned(id, way(flight), ["g", { ...button(label, isPaused, isInert), "data-flight": id },
    (near?.flight === id || isWaiting) && ring(19, lit, 2.5, { "stroke-dasharray": isWaiting ? "3 4" : "none" }),
    text
      ? ["rect", { x: -width / 2, y: -11, width, height: 22, rx: 11, fill, stroke: dark, "stroke-width": 1.5 }]
      : ["circle", { r: 4.5, fill }]],
  text !== "" && words(text, inverse, middle, { y: 4.5 }));
}

// An author's name can be wider than its server.
function plate(name, isNarrow) {
  const [width, y] = [widthOf(name, 12.5) + 12, isNarrow ? -8 : -6];
  return [["rect", { x: -width / 2, y: y - 10, width, height: 19, rx: 9.5, fill: dark, stroke: "#6072ad" }],
    words(name, middle, { y: y + 4 })];
}

function server({ id, name, up, look, timer }, { at }, { put, r, isNarrow }, { near, servers, isInert }) {
  const majority = Math.floor(servers / 2) + 1;
  const around = 2 * Math.PI * (r + 5);
  const left = timer ? clamp((timer.due - at) / (timer.due - timer.since || 1)) : 0;
  const [leads, isNear, hue] = [up && look.leads, near?.node === id, color(look.hue)];
  const label = `${name}, ${up ? `${look.role}, ${look.label}. Crash` : "down. Restart"}`;
  const vote = (_, place) => ring(r + 11, place < look.votes ? lit : "#3a4774", 4, {
    pathLength: majority * 20, "stroke-dasharray": `18 ${majority * 20}`,
    transform: `rotate(${360 * place / majority - 90})`,
  });
  return captioned(id, put(id), ["g", { ...button(label, true, isInert), "data-node": id },
    timer && ring(r + 5, left < 0.2 && !leads ? lit : "#8fb4ff", 3.5, {
      "stroke-dasharray": `${(around * left).toFixed(1)} ${around}`, transform: "rotate(-90)",
    }),
    up && look.votes > 0 && Array.from({ length: majority }, vote),
    ["circle", { r: r + 1, fill: "#151c38" }],
    ["circle", {
      r, fill: hue, "fill-opacity": leads ? 1 : up ? 0.26 : 0, stroke: isNear ? ink : up ? hue : bad,
      "stroke-width": isNear ? 4 : 1.8, "stroke-dasharray": up ? "none" : "5 5",
    }],
    leads && ["path", {
      d: "M-13 0L-15 -12L-6.5 -6L0 -15L6.5 -6L15 -12L13 0Z", transform: move([0, -r - 2]), fill: lit, stroke: dark,
    }]],
    name.length > 3 ? plate(name, isNarrow) : words(name, middle, leads && inverse, { "font-size": isNarrow ? 14 : 17, "font-weight": 660 }),
    words(up ? look.label : "down", middle, leads && inverse, { "font-size": isNarrow ? 11 : 12, y: isNarrow ? 13 : 16 }));
}

function client({ id, look }, { put, isNarrow }) {
  const [width, height] = isNarrow ? [80, 24] : [98, 32];
  return ["g", { transform: move(put(id)) },
    ["rect", { x: -width / 2, y: -height / 2, width, height, rx: height / 2, fill: ink }],
    words(look.label, inverse, middle, { y: 4.5 })];
}

// Logs line up by index. One that ends before the visible part says how long it is.
function logs({ nodes, members }, { box, isNarrow }, { caption, servers }) {
  const rows = nodes.slice(0, Math.min(servers, members));
  const left = Math.max(32, ...rows.map(({ name }) => widthOf(name, 12.5) + 10));
  const [high, cell] = [Math.min(box.height / rows.length, 56), isNarrow ? 34 : Math.max(32, Math.min(48, (box.width - left) / 7))];
  const longest = Math.max(...rows.map(({ look }) => look.skipped + look.cells.length));
  const first = Math.max(0, longest - Math.min(9, Math.floor((box.width - left + 1) / cell)));
  const [top, tall] = [box.y + (isNarrow ? 0 : (box.height - high * rows.length) / 2), high - (high < 30 ? 3 : 9)];
  const entry = ({ text, hue, full }, place) => place >= 0 && ["g", { transform: move([left + cell * place, 0]) },
    ["rect", {
      width: cell - 4, height: tall, rx: Math.min(8, tall / 4), fill: color(hue), "fill-opacity": full ? 1 : 0.14,
      stroke: color(hue), "stroke-width": 1.4,
    }],
    words(text, middle, full && inverse, { x: cell / 2 - 2, y: tall / 2 + 4.5 })];
  return [words(caption, soft, { x: box.x, y: top - 10 }),
    rows.map(({ name, up, look: { cells, skipped } }, row) => {
      const behind = longest - skipped - cells.length;
      return ["g", { transform: move([box.x, top + high * row]), opacity: up ? 1 : 0.5 },
        words(name, { y: tall / 2 + 4.5 }),
        first > 0 && longest - behind <= first
          ? words(`${behind} behind`, soft, { x: left, y: tall / 2 + 4.5 })
          : cells.map((one, index) => entry(one, skipped + index - first))];
    })];
}

function hint(moment, { put, way, r, width }, { near, pointer }) {
  const [node, flight] = [moment.nodes[near.node], moment.flights.find(({ id }) => id === near.flight)];
  const link = moment.links.find(({ key }) => key === near.link);
  const [[x, y], text] = node
    ? [put(node.id), node.timer ? `click to crash, hold to fire its ${node.timer.name} timer`
      : node.up ? "crash" : "restart"]
    : flight ? [way(flight), `${flight.badge.name}: click to drop, hold to delay`]
      : [pointer, link?.isCut ? "reconnect" : "cut"];
  const half = text.length * 3.4 + 8;
  const spot = { x: Math.max(half, Math.min(x, width - half)), y: Math.max(12, y - (node ? r + 20 : 26)) };
  return words(text, middle, spot, { class: "sb-hint" });
}

export function cluster(moment, layout, view) {
  const unseen = { "aria-hidden": "true" };
  // A message that can be dropped has to stay in view. Otherwise, it passes behind the clients' words.
  const clients = ["g", unseen, moment.nodes.slice(moment.members).map((node) => client(node, layout))];
  return [
    ["g", {}, moment.links.map((link) => wire(link, moment, layout, view))],
    ["g", unseen, layout.hasLogs && logs(moment, layout, view)],
    !view.isInert && clients,
    ["g", {}, moment.nodes.slice(0, moment.members).map((node) => server(node, moment, layout, view))],
    ["g", {}, moment.flights.map((flight) => message(flight, moment, layout, view))],
    view.isInert && clients,
    ["g", unseen,
      view.slash && ["path", { class: "sb-slash", d: `M${view.slash.map((point) => point.join(" ")).join("L")}` }],
      view.near && view.pointer && hint(moment, layout, view)],
  ];
}

export const span = (run) => Math.ceil(Math.max(8000, run.end) / 10) * 10;

// Who led when; dark is a time without a leader. Above it are the acts, and where other branches begin.
export function past(run, names, width, height) {
  const [x, y] = [(at) => 2 + (at / span(run)) * (width - 4), height - 26];
  const reigns = run.reigns.filter(({ at }) => at < run.end).map(({ at, node, hue }, index, all) => {
    const wide = x(all[index + 1]?.at ?? run.end) - x(at);
    return node >= 0 && [["rect", { x: x(at), y, width: Math.max(1, wide - 1), height: 18, rx: 3, fill: color(hue) }],
      wide > widthOf(names[node] ?? "", 12.5) + 10 && words(names[node] ?? "", inverse, { x: x(at) + 5, y: y + 13.5 })];
  });
  const isAlike = ({ plan, from }) => plan.system === run.plan.system && plan.seed === run.plan.seed && from <= run.end;
  return [
    run.branches.filter(isAlike).map(({ from, end }, index) => ["path", {
      d: `M${x(from)} ${y}V${2 + index * 4}H${Math.min(width, x(end))}`,
      fill: "none", stroke: "#7f8fc4", "stroke-width": 2,
    }]),
    ["rect", { x: 0, y, width: x(run.end), height: 18, rx: 4, fill: "#2a3663" }],
    reigns,
    run.plan.acts.filter(({ at }) => at <= run.end).map(({ at, kind }) =>
      ["path", { d: `M${x(at)} ${y - 2}l-4 -7h8Z`, fill: "sh".includes(kind) ? good : bad }]),
    run.broken?.at <= run.end && ["rect", { x: x(run.broken.at) - 3, y: y - 10, width: 5, height: 32, fill: bad }],
    ["rect", { x: x(run.now) - 1.5, y: y - 5, width: 3, height: 28, rx: 1.5, fill: lit }],
  ];
}
