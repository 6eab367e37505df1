// @ts-check
// Moving requests: clients, a gate, and a server, above a chart. It knows kinds of parts, but no scenario.
import { clamp } from "./paint.js";
import { drawChart } from "./requests-chart.js";
import { drawGate } from "./requests-gates.js";
import { drawClients, drawServer } from "./requests-parts.js";
import { drawControls, syncState } from "./requests-player.js";
import { advance, locate } from "./requests-timeline.js";
import { drawRoads, drawTraffic } from "./requests-traffic.js";

export { attach } from "./requests-player.js";

/**
 * @typedef {import("./requests-timeline.js").Picture} Picture
 * @typedef {{ w: number, h: number, id: string, isResult?: boolean, isMoving?: boolean,
 *   hasPlayer?: boolean, state?: import("./requests-player.js").State }} View
 * @typedef {ReturnType<typeof createScene>} Scene
 */

const maxDotsPerSecond = 16;
const maxDotsAtRest = 50;

/**
 * Requests leave along `outY`, and return along `backY`. The boxes reach from `top` to `bottom`.
 * @param {Picture} picture @param {View} view
 */
function createLayout({ gate }, { w, h, state, hasPlayer }) {
  const isNarrow = w < 560;

  // A load balancer counts its own checks, so it only needs the chart where there's no other way to play.
  const hasChart = gate.kind !== "balancer" || Boolean(state && !hasPlayer);
  const chartHeight = h < 280 ? 52 : 68;
  const chartTop = hasChart ? h - chartHeight : h;
  const scale = Math.min(isNarrow ? 0.7 : 1.15, chartTop / 270);
  const size = isNarrow ? 11 : clamp(14 * scale, 12, 15);
  const margin = isNarrow ? 8 : Math.max(24, (w - 900) / 2);
  const left = margin + (isNarrow ? 34 : 76);
  const right = w - margin - (isNarrow ? 80 : 136);
  const bottom = Math.min(chartTop, (chartTop + 340 * scale) / 2) - size - (isNarrow ? 9 : 13);
  const playWidth = isNarrow ? 50 : 94;
  return {
    w, h, isNarrow, scale, size, margin, left, right, bottom, chartTop, hasChart,
    chartLeft: margin + (state && !hasPlayer ? playWidth : 0),
    gateX: (left + right) / 2,
    ceiling: Math.max(5, bottom - 290 * scale),
    top: bottom - 124 * scale,
    outY: bottom - 104 * scale,
    backY: bottom - 20 * scale,
    radius: Math.max(3, 4.4 * scale),
  };
}

/** Rounds up to 1, 2, or 5 times a power of ten. @param {number} value */
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return power * ([1, 2, 5].find((factor) => factor * power >= value) ?? 10);
}

/** @param {Picture} picture @param {number} time @param {View} view */
function createScene(picture, time, view) {
  const layout = createLayout(picture, view);
  const moment = locate(picture, time);
  const { phases } = moment;
  const hasSeats = moment.phase.server.capacity !== undefined && picture.gate.kind !== "balancer";
  const peak = Math.max(...phases.flatMap(({ server }) => [server.start, server.end, server.capacity ?? 0]));
  const peakRate = Math.max(0, ...phases.flatMap(({ flows, pace }) => flows.map(({ rate }) => rate * pace)));
  const peakBranch = Math.max(...phases.map(({ branch }) => branch?.end ?? 0));
  const factor = layout.isNarrow ? 2 : 1;
  const moving = roundUp(factor * Math.max(peakRate / maxDotsPerSecond, peakBranch / (2 * maxDotsAtRest)));
  const seated = hasSeats ? roundUp(factor * peak / maxDotsAtRest) : moving;

  // One scale is easier to read, unless it would leave the roads or the server almost empty.
  const common = Math.max(moving, seated);
  const isCommon = common <= 2.5 * Math.min(moving, seated);
  const scales = isCommon ? { perDot: common, perSeat: common } : { perDot: moving, perSeat: seated };
  return { ...layout, ...moment, ...scales, picture, time, view, hasSeats, peak, peakBranch };
}

/** @param {Picture} picture @param {number} now @param {View} view */
export function draw(picture, now, view) {
  const state = view.state && syncState(view.state, picture);
  const scene = createScene(picture, state?.time ?? now, { isMoving: state?.isPlaying, ...view });
  const middle = picture.gate.kind === "balancer" ? [drawTraffic, drawGate] : [drawGate, drawTraffic];
  const layers = [drawRoads, ...middle, drawClients, drawServer, ...(scene.hasChart ? [drawChart] : [])];
  return [layers.map((drawLayer) => ["g", {}, drawLayer(scene)]), state && scene.hasChart && drawControls(scene)];
}

/** Where the nodes of a steered run can be tapped. @param {Picture} picture @param {number} now @param {View} view */
export function places(picture, now, view) {
  const { w, margin, left, right, gateX, top, bottom, scale } = createLayout(picture, view);
  /** @param {number} from @param {number} to */
  const place = (from, to) => ({ at: [(from + to) / 2, (top + bottom) / 2], reach: [(to - from) / 2, 62 * scale] });
  return new Map([
    [picture.clients, place(margin, left)],
    [picture.gate.name, place(gateX - 50 * scale, gateX + 50 * scale)],
    [picture.server, place(right, w - margin)],
  ]);
}

/** @param {Picture} picture @param {number} since @param {number} until */
const measure = (picture, since, until) => locate(picture, until).position - locate(picture, since).position;

/** @type {typeof measure} */
export const seconds = (picture, since, until) => Math.min(6, measure(picture, since, until));

/**
 * Finds a time between two others by playback position, which gives single calls time to be seen.
 * @param {Picture} picture @param {number} since @param {number} until @param {number} share
 */
export const interpolate = (picture, since, until, share) =>
  advance(picture, since, share * measure(picture, since, until));
