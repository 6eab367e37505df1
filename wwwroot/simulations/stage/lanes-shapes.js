// @ts-check
// The parts of lanes that aren't events or messages: the phases behind them, clocks, and rising quantities.
import { box, clamp, color, dashed, hue, mix, part, sayingAt, text, widthOf, wrap } from "./paint.js";
import { badge, curve, disc, findFitting, label, polar, segment, tint } from "./shapes.js";

/**
 * @typedef {{ x: (when: number) => number, middle: (lane: number) => number, now: number, w: number, size: number,
 *   high: number, top: number, bottom: number, dialRadius: number, hatch: string,
 *   isFree: (x: number, y: number, half: number) => unknown }} Scene
 * @typedef {{ lane: number, at: number, name: string, text: string, dial: number }} Dial
 * @typedef {{ lane: number, from: number, to: number, low: number, high: number, look?: string, lowText?: string,
 *   highText?: string }} Ramp
 */

/** Room for the headings of the phases. */
export const titleHeight = 30;

/** @param {Scene} scene @param {string[]} titles */
export function drawPhases({ x, now, size, top, bottom }, titles) {
  const width = x(1) - x(0) - 4;
  const fontSize = size - 1;
  const upper = top - titleHeight;
  return titles.slice(0, Math.max(1, Math.ceil(now - 1e-6))).map((title, index) => {
    const wordings = title.split("|");
    const lines = wrap(findFitting(wordings, width - 4, fontSize) || wordings[wordings.length - 1], width, fontSize);
    return sayingAt(index, wordings[0],
      box(x(index) + 2, upper, width, bottom - 2 * upper, { rx: 10, fill: color.soft, "fill-opacity": 0.07 }),
      lines.map((/** @type {string} */ words, /** @type {number} */ row) =>
        label([x(index + 0.5), upper + 16 + (row - (lines.length - 1) / 2) * fontSize], words, { size: fontSize })));
  });
}

/**
 * A clock. Its name is above it on the first lane, and below it on the others.
 * @param {Scene} scene @param {Dial} mark @param {string} ink @param {string} owner
 */
export function drawDial(scene, { lane, at, name, text: reading, dial }, ink, owner) {
  const { size, dialRadius: radius } = scene;
  const center = [scene.x(at), scene.middle(lane)];
  const [from, to] = [Math.min(0, dial), Math.max(0, dial)].map((turns) => polar(center, radius, turns));
  const sector = `M${center}L${from}A${radius} ${radius} 0 ${Number(Math.abs(dial) > 0.5)} 1 ${to}z`;
  const half = widthOf(name, size) / 2 + 0.6 * size;
  const place = [clamp(center[0], half, scene.w - half), center[1] + (lane ? 1 : -1) * (radius + size * 1.1)];
  return sayingAt(at, `${owner}: ${reading ? `clock ${reading}, timestamp` : "clock"} ${name}`,
    disc(center, radius, { fill: color.stage }),
    ["path", { d: sector, fill: tint(ink, 0.4) }],
    disc(center, radius, { fill: "none", stroke: ink, "stroke-width": 2 }),
    Array.from({ length: 12 }, (_, hour) =>
      segment(polar(center, radius, hour / 12), polar(center, radius * 0.84, hour / 12), ink, 1.2)),
    !reading && segment(center, polar(center, radius * 0.8, dial), color.ink, 2.5, { "stroke-linecap": "round" }),
    label(center, reading, { size: size + 1, bold: true }),
    scene.isFree(place[0], place[1], half) && badge(place, name, ink, size));
}

/** The line that a lane's ramps stand on. @param {Scene} scene @param {number} lane */
export const getBaseline = ({ middle, high }, lane) => middle(lane) + high * 0.42;

/** @param {Scene} scene @param {Ramp} ramp @param {string} owner */
export function drawRamp(scene, { lane, from, to, low, high, look, lowText, highText }, owner) {
  const { x, size, now } = scene;
  const base = getBaseline(scene, lane);
  const y = (/** @type {number} */ height) => base - height * (scene.high * 0.9 - size);
  const progress = part(now + 1e-6, from, to);
  const [left, top] = [x(from), y(mix(low, high, progress))];
  const right = Math.max(left + 3, x(mix(from, to, progress)));
  const ink = { wrong: color.wrong, paused: color.soft }[look ?? ""] ?? hue(0);
  const style = { size, fill: look === "wrong" ? ink : color.ink, halo: true, bold: true };
  const highLeft = Math.max(left, right - widthOf(highText ?? "", size) - 4);
  return sayingAt(from, highText && `${owner}: ${[lowText, highText].filter(Boolean).join(" to ")}`,
    curve(`M${left} ${base}V${y(low)}L${right} ${top}V${base}z`, ink, 2,
      { fill: ink, "fill-opacity": 0.25, ...(look === "paused" && dashed) }),
    text(left + 2, base + 0.8 * size, lowText, style),
    progress === 1 && text(highLeft, top - 0.8 * size, highText, style));
}
