// @ts-check
// Shapes that are placed by their center, and the buttons that lie on top of them.
import { box, color, line, mix, pill, text, tip, widthOf } from "./paint.js";

/**
 * @typedef {number[]} Point
 * @typedef {{ size?: number, fill?: string, anchor?: string, bold?: boolean, halo?: boolean }} TextStyle
 * @typedef {{ label: string, change: string, isSuggested?: boolean }} Target What a tap does.
 * @typedef {{ w: number, h: number, isResult?: boolean, isReadOnly?: boolean }} View
 * @typedef {{ key: string, target?: Target, center: Point, width: number, height: number, attributes?: object }} Area
 */

/** More would slow down a drag. */
const maxTooltips = 40;

/** @param {Point} from @param {Point} to @param {number} share */
export const between = (from, to, share) => [mix(from[0], to[0], share), mix(from[1], to[1], share)];

/** @param {Point} from @param {Point} to */
export const distance = (from, to) => Math.hypot(to[0] - from[0], to[1] - from[1]);

/** A point on a circle, clockwise from its top. @param {Point} center @param {number} radius @param {number} turns */
export const polar = ([x, y], radius, turns) =>
  [x + radius * Math.sin(2 * Math.PI * turns), y - radius * Math.cos(2 * Math.PI * turns)];

/** An opaque mix of a color and the stage's. @param {string} ink */
export function tint(ink, share = 0.22) {
  const read = (/** @type {string} */ hex, /** @type {number} */ at) => parseInt(hex.slice(at, at + 2), 16);
  return `rgb(${[1, 3, 5].map((at) => Math.round(mix(read(color.stage, at), read(ink, at), share))).join(" ")})`;
}

/** @param {Point} center @param {string | number | undefined} words @param {TextStyle} [style] */
export const label = ([x, y], words, style) => text(x, y, `${words ?? ""}`, { anchor: "middle", ...style });

/** A label that reads upward. @param {Point} center @param {string} words @param {TextStyle} [style] */
export const uprightLabel = (center, words, style) =>
  ["g", { transform: `translate(${center}) rotate(-90)` }, label([0, 0], words, style)];

/** @param {string[]} labels @param {number} room @param {number} size */
export const findFitting = (labels, room, size) => labels.find((words) => widthOf(words, size) <= room) ?? "";

/** The largest font size, up to a limit, at which words fit. @param {string} words @param {number} room */
export const fitSize = (words, room, maxSize = 14) => Math.min(maxSize, room / widthOf(words, 1));

/** @param {Point} center @param {number} width @param {number} height @param {object} attributes */
export const tile = ([x, y], width, height, attributes) => box(x - width / 2, y - height / 2, width, height,
  { rx: Math.max(0, Math.min(8, width / 2, height / 2)), "stroke-width": 1.6, ...attributes });

/** @param {Point} center @param {number} radius @param {object} attributes */
export const disc = ([cx, cy], radius, attributes) =>
  ["circle", { cx, cy, r: Math.max(0, radius), "stroke-width": 1.6, ...attributes }];

/** @param {string} d @param {string} stroke @param {number} width @param {object} [attributes] */
export const curve = (d, stroke, width, attributes) =>
  ["path", { d, stroke, fill: "none", "stroke-width": width, "stroke-linejoin": "round", ...attributes }];

/** The path of a clockwise arc. @param {Point} center @param {number} radius @param {number} from @param {number} to */
export function arc(center, radius, from, to) {
  const through = (/** @type {number} */ turns) => `A${radius} ${radius} 0 0 1 ${polar(center, radius, turns)}`;
  return `M${polar(center, radius, from)}${through((from + to) / 2)}${through(to)}`;
}

/** @type {(from: Point, to: Point, ink: string, width?: number, attributes?: object) => unknown[]} */
export const segment = ([x1, y1], [x2, y2], ...look) => line([x1, y1], [x2, y2], ...look);

/** @type {(from: Point, to: Point, ink: string) => unknown[]} */
export const arrowhead = ([x1, y1], [x2, y2], ink) => tip([x1, y1], [x2, y2], ink);

/** @type {(center: Point, words: string, fill: string, size: number) => unknown[]} */
export const badge = ([x, y], words, fill, size) => pill([x, y], words, fill, size);

/** An arrow that has come a share of its way. @param {Point} from @param {Point} to @param {string} ink */
export function arrow(from, to, ink, share = 1, width = 2) {
  const shaftShare = share - 8 / distance(from, to);
  return shaftShare > 0 &&
    [segment(from, between(from, to, shaftShare), ink, width), arrowhead(from, between(from, to, share), ink)];
}

/** A key to a color. @param {Point} left @param {string} ink @param {string} words @param {number} size */
export const legendKey = ([x, y], ink, words, size) =>
  [box(x, y - 5, 10, 10, { rx: 3, fill: ink }), text(x + 15, y, words, { size, fill: color.soft })];

/** Only a result has buttons. The one that the hint suggests is amber. @param {View} view @param {Area[]} areas */
export function tapAreas({ isResult, isReadOnly }, areas) {
  return ["g", { key: "taps" }, isResult && !isReadOnly && areas.map(({ key, target, center, ...area }) =>
    target && [...tile(center, area.width + 10, area.height + 10, {
      key, class: "tap-area", role: "button", tabindex: 0, "aria-label": target.label, "data-change": target.change,
      rx: area.width === area.height ? area.width : 13, fill: "transparent", "stroke-width": 2,
      stroke: target.isSuggested ? color.lit : "none", ...area.attributes,
    }), areas.length <= maxTooltips && ["title", {}, target.label]])];
}
