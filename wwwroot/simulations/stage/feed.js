// @ts-check
// One post and the feeds that get it, above the load of all accounts. FeedScene.cs supplies the data.
import { drawMeter, getLabelsHeight, getSizes } from "./meter.js";
import { color, hue, mix, saying } from "./paint.js";
import { arrow, fitSize, label, tile, tint } from "./shapes.js";

export { seconds } from "./meter.js";

/** @typedef {{ isCopied: boolean, author: string, delivery: string, load: import("./meter.js").Meter }} Picture */

const rowCount = 4;

export const getMinHeight = () => 290;

/**
 * A feed, with or without a copy of the post. The last one in a row stands for all the others.
 * @param {number[]} center @param {number} cell @param {boolean} hasCopy @param {boolean} isLast
 */
function drawFeed(center, cell, hasCopy, isLast) {
  if (isLast) {
    return label(center, "…", { size: cell / 2, fill: color.soft });
  }

  return [
    tile(center, cell - 5, cell - 5, { rx: 5, fill: color.plate, stroke: color.line, "stroke-width": 1 }),
    hasCopy && label(center, "★", { size: cell / 2, fill: hue(0) })];
}

/** @param {Picture} picture @param {number} now @param {import("./meter.js").View} view */
export function draw({ isCopied, author, delivery, load }, now, view) {
  const { w, h, small } = view;
  const { size, inset } = getSizes(view);
  const thickness = small ? 28 : 36;
  const meterTop = h - getLabelsHeight(load, view) - thickness - 4;
  const ink = hue(isCopied ? 0 : 1);
  const top = size * 2.4;
  const cell = Math.min((meterTop - top - size) / rowCount, small ? 30 : 46);
  const post = { width: small ? 100 : 170, height: Math.min(cell * rowCount, small ? 76 : 104) };
  const center = [inset + post.width / 2, top + (cell * rowCount) / 2];
  const gridLeft = inset + post.width + (small ? 44 : 130);
  const columnCount = Math.floor((w - inset - gridLeft) / cell);
  const feeds = Array.from({ length: rowCount }, (_, row) => {
    const y = top + cell * (row + 0.5);
    const ends = [[inset + post.width + 4, mix(center[1], y, 0.3)], [gridLeft - 4, y]];
    const [from, to] = isCopied ? ends : ends.toReversed();
    return [arrow(from, to, ink), Array.from({ length: columnCount }, (_, column) =>
      drawFeed([gridLeft + cell * (column + 0.5), y], cell, isCopied, column === columnCount - 1))];
  });
  return [
    saying(`One post, ${author}`,
      tile(center, post.width, post.height, { fill: tint(hue(0)), stroke: hue(0) }),
      label([center[0], center[1] - size * 1.3], "★", { size: size * 2, fill: hue(0) }),
      label([center[0], center[1] + size * 0.5], "One post", { size: size + 1, bold: true }),
      label([center[0], center[1] + size * 1.8], author, { size: fitSize(author, post.width - 8, size - 1) })),
    saying(delivery,
      label([w - inset, size], delivery,
        { size: fitSize(delivery, w - 2 * inset, size + 1), fill: ink, anchor: "end", bold: true }),
      feeds),
    ["g", {}, drawMeter(load, now, view, meterTop, thickness)],
  ];
}
