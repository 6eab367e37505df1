// @ts-check
// One bar that its parts fill, against a limit. What's past the limit is red. MeterScene.cs supplies the data.
import { box, clamp, color, hue, mix, saying, widthOf } from "./paint.js";
import { findFitting, fitSize, label, legendKey, segment } from "./shapes.js";

/**
 * @typedef {{ amount: number, label: string, text: string, hue: number }} Part
 * @typedef {{ limit: number, limitText: string, balance: string, isOver: boolean, parts: Part[], end: number }} Meter
 * @typedef {{ w: number, h: number, small: boolean }} View
 */

// The scene's numbers are rounded, and the time isn't.
const roundingError = 0.001;

/** @param {View} view */
export const getSizes = ({ w, small }) =>
  ({ size: small ? 12.5 : 15, inset: small ? 14 : Math.max(40, (w - 860) / 2) });

/** The height of the labels above and below the bar. @param {Meter} meter @param {View} view */
export const getLabelsHeight = ({ parts }, view) => getSizes(view).size * (4.4 + 1.5 * parts.length);

/** @param {Meter} meter @param {number} now @param {View} view @param {number} top @param {number} thickness */
export function drawMeter({ limit, limitText, balance, isOver, parts, end }, now, view, top, thickness) {
  const { size, inset } = getSizes(view);
  const room = view.w - 2 * inset;
  const x = (/** @type {number} */ amount) => mix(inset, inset + room, amount / (end || 1));
  const starts = parts.map((_, index) => parts.slice(0, index).reduce((sum, { amount }) => sum + amount, 0));
  const barTop = top + size * 2.2;
  const barBottom = barTop + thickness;
  const limitSize = fitSize(limitText, room, size + 1);
  const half = widthOf(limitText, limitSize) / 2;
  const ink = isOver ? color.wrong : color.right;
  const stretches = parts.map((part, index) => {
    const filled = clamp(now - starts[index], 0, part.amount);
    const left = x(starts[index]);
    const width = x(starts[index] + filled) - left;
    const isFull = now >= starts[index] + part.amount - roundingError;
    // On one side of the limit, a label would seem to measure only that side.
    const crossesLimit = left + 3 < x(limit) && x(limit) < left + width - 3;
    const words = isFull && !crossesLimit ? findFitting([part.label], width - 10, size) : "";
    const y = barBottom + size * (2.9 + 1.5 * index);
    return {
      shape: filled > 0 && box(left, barTop, width, thickness, { fill: hue(part.hue), stroke: color.stage }),
      labels: saying(part.text,
        legendKey([inset, y], hue(part.hue), part.text, fitSize(part.text, room - 15, size)),
        label([left + width / 2, barTop + thickness / 2], words, { size, fill: color.stage, bold: true })),
    };
  });
  return [
    box(inset, barTop, x(limit) - inset, thickness, { fill: color.plate }),
    ["g", {}, stretches.map(({ shape }) => shape)],
    ["g", {}, isOver && box(x(limit), barTop, x(now) - x(limit), thickness, { fill: color.wrong, opacity: 0.9 })],
    saying(limitText,
      box(inset, barTop, x(limit) - inset, thickness, { fill: "none", stroke: color.ink, "stroke-width": 2 }),
      segment([x(limit), barTop - size * 0.6], [x(limit), barTop], color.ink, 2),
      label([clamp(x(limit), inset + half, inset + room - half), top + size * 0.7], limitText, { size: limitSize })),
    ["g", {}, stretches.map(({ labels }) => labels)],
    now >= end - roundingError && saying(balance,
      label([inset + room, barBottom + size * 1.2], balance, { size: size + 2, fill: ink, anchor: "end", bold: true })),
  ];
}

/** @param {Meter} meter @param {number} now @param {View} view */
export function draw(meter, now, view) {
  const labelsHeight = getLabelsHeight(meter, view);
  const thickness = clamp(view.h - labelsHeight - 16, 24, view.small ? 64 : 96);
  return drawMeter(meter, now, view, (view.h - labelsHeight - thickness) / 2, thickness);
}

/** @param {{ end: number }} picture @param {number} since @param {number} until */
export const seconds = ({ end }, since, until) => clamp((5 * (until - since)) / (end || 1), 0.6, 3);
