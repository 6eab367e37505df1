// @ts-check
// A question's run of the sandbox, in the sandbox's own picture. SandboxScene.cs supplies the data.
import { layOut } from "../sandbox/layout.js";
import { cluster } from "../sandbox/picture.js";
import { getMoment } from "../sandbox/run.js";
import { color, saying } from "./paint.js";

/**
 * @typedef {{ at: number, kind: string, from: number, to: number }} Act
 * @typedef {{ ends: number[], key: string }} Link
 * @typedef {{ name: string, up: boolean, look: { role: string, label: string } }} Server
 * @typedef {{ members: number, nodes: Server[], links: Link[], flights: { from: number, to: number }[] }} Moment
 * @typedef {{ stretch: object, servers: number, acts: Act[], logCaption: string, end: number }} Picture
 */

const [cut, cutOneWay] = ["x", "o"];
const unlabeledRoles = ["primary", "backup", "monitor"];
const minWideWidth = 480;
/** In a narrow picture, the logs go below the cluster, where there's room for only a few. */
const [maxNarrowLogs, minHeightWithLogs] = [3, 235];

export const getMinHeight = () => 200;

/** @param {Act[]} acts @param {Link} link @param {number} now */
const findLastAct = (acts, { ends }, now) =>
  acts.findLast(({ at, from, to }) => at <= now && ends.includes(from) && ends.includes(to));

/** An arrow for the direction that still works, and a cross where the other one ends. */
function drawOneWay(/** @type {number[]} */ deaf, /** @type {number[]} */ other, /** @type {number} */ radius) {
  const length = Math.hypot(other[0] - deaf[0], other[1] - deaf[1]);
  const turn = Math.atan2(other[1] - deaf[1], other[0] - deaf[0]) * 180 / Math.PI;
  const [near, far] = [radius + 9, length - radius - 3];
  return ["g", { transform: `translate(${deaf.join(" ")}) rotate(${turn})`, fill: "none", "stroke-width": 1.8 },
    ["path", { d: `M${radius} -4H${far}m-6 -4l6 4l-6 4`, stroke: color.soft }],
    ["path", { d: `M${far} 5H${near + 6}`, stroke: color.wrong, "stroke-dasharray": "4 4" }],
    ["path", { d: `M${near - 4} 1l8 8m0 -8l-8 8`, stroke: color.wrong }]];
}

/** Timers and a failover's epochs would only distract from the ending. */
const simplify = (/** @type {Server} */ node) => ({
  ...node,
  timer: undefined,
  look: unlabeledRoles.includes(node.look.role) ? { ...node.look, label: "" } : node.look,
});

/** @param {Picture} picture @param {number} now @param {{ w: number, h: number }} view */
export function draw({ stretch, servers, acts, logCaption, end }, now, { w, h }) {
  /** @type {Moment} */
  const shown = getMoment(stretch, now, []);
  const links = shown.links.map((link) => ({ ...link, act: findLastAct(acts, link, now) }));
  const oneWay = links.flatMap(({ act }) => (act?.kind === cutOneWay ? [act] : []));

  // The writer comes right after the members. Raft's reader isn't shown.
  const moment = {
    ...shown,
    nodes: shown.nodes.slice(0, shown.members + 1).map(simplify),
    flights: shown.flights.filter(({ from, to }) => now < end && Math.max(from, to) <= shown.members),
    links: links.filter(({ act }) => act?.kind !== cutOneWay)
      .map((link) => ({ ...link, isCut: link.act?.kind === cut })),
  };
  const isNarrow = w < minWideWidth;
  const hasLogs = !isNarrow || (servers <= maxNarrowLogs && h >= minHeightWithLogs);
  const ringHeight = isNarrow && hasLogs ? h - 30 - 20 * servers : h;
  const layout = layOut(moment, w, h, hasLogs, { isNarrow, ringHeight, stretch: 2.2 });
  return [
    ["g", {}, oneWay.map(({ from, to }) => drawOneWay(layout.put(to), layout.put(from), layout.r))],
    cluster(moment, layout, { isInert: true, caption: logCaption, servers }),
    ["g", {}, moment.nodes.map(({ name, up, look }) =>
      saying(`${name}: ${up ? `${look.role}, ${look.label}` : "down"}`))],
  ];
}
