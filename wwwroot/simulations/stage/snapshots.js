// @ts-check
// A run's steps side by side: a captioned column for each step, in which the nodes that it changes stand out.
import { box, clamp, color, cross, ease, line, mix, saying, text, tip, widthOf, wrap } from "./paint.js";
import { describe, stateAt } from "./steps.js";

/** @typedef {{ text: string }} Entry */
/** @typedef {{ name: string, role: string, isUp: boolean, text: string, isWrong: boolean, age?: number }} Status */
/** @typedef {Status & { entries: Entry[] }} NodeState */
/** @typedef {{ rows: { nodes: { name: string }[] }[], steps: unknown[], captions: string[] }} Picture */
/** @typedef {{ w: number, h: number, small: boolean }} View */
/** @typedef {(size: { wide: number, tall: number, size: number }, entry: Entry, at: number[]) => unknown} DrawEntry */

const minFontSize = 11;
const minGap = 10;

// On a narrow stage, the columns wrap into bands, and the picture grows taller.
const minColumnWidth = 115;
const minRowHeight = 25;
const bandGap = 6;

/**
 * @param {Picture} picture
 * @param {View} view
 */
function createLayout({ rows, captions }, { w, h, small }) {
  const names = rows.flatMap((row) => row.nodes.map((node) => node.name));
  const steps = captions.filter(Boolean).length;
  const bands = Math.ceil(steps / Math.max(2, Math.floor((w - 50) / minColumnWidth)));
  const count = Math.ceil(steps / bands);
  const size = small ? 12 : 15 - (count > 4 ? 1.5 : 0);
  const inset = small ? 6 : 24;
  const nameWidth = Math.max(...names.flatMap((name) => name.split(" ")).map((word) => widthOf(word, size)));
  const left = inset + nameWidth + size * 0.6;
  // The arrows run in the gaps, and their tips need some room.
  const gap = Math.max((small ? 40 : 130) / Math.max(count, 3), minGap);
  const width = (w - inset - left) / count - gap;
  const headings = captions.map((caption) => wrap(caption, width + 1, size));
  const headingHeight = (Math.max(...headings.map((lines) => lines.length)) * 1.15 + 0.5) * size;
  const bandHeight = h / bands;
  const rowHeight = Math.min((bandHeight - headingHeight - bandGap) / names.length, 96);
  const top = (bandHeight + headingHeight - rowHeight * names.length) / 2;
  const getY = (/** @type {string} */ name) => top + rowHeight * (names.indexOf(name) + 0.5);
  return { names, size, inset, nameWidth, left, gap, width, headings, rowHeight, top, getY, count, bandHeight, bands, headingHeight };
}

/**
 * @param {Picture} picture
 * @param {number} w
 */
export function getMinHeight(picture, w) {
  if (!picture.captions?.some(Boolean)) {
    return 0;
  }

  const { bands, headingHeight, names, width, nameWidth, size } = createLayout(picture, { w, h: 0, small: w < 640 });
  const room = { width: width * 0.9, height: Infinity, size: minFontSize };
  const contentHeights = [...picture.captions.keys()]
    .filter((step) => picture.captions[step])
    .flatMap((step) => [...stateAt(picture, step).nodes.values()])
    .filter((node) => node.age !== undefined)
    .map((node) => (fitContent(node.entries, node.text, room).bottom + 5) / 0.9);
  const nameHeights = names.map((name) => wrap(name, nameWidth + size * 1.2, size).length * size * 1.15 + 5);
  const rowHeight = Math.max(minRowHeight, ...contentHeights, ...nameHeights);
  return bands * (headingHeight + bandGap + names.length * rowHeight);
}

/**
 * Flows a node's entries and its note into lines, at the largest font size that fits.
 * @param {Entry[]} entries
 * @param {string} note
 * @param {{ width: number, height: number, size: number }} room
 */
function fitContent(entries, note, { width, height, size }) {
  const entryHeight = Math.min(size * 1.75, height - 3);
  const parts = entries.map((entry) => (
    { entry, isNote: false, wide: widthOf(entry.text, size) + size * 0.7, tall: entryHeight, x: 0, y: 0 }));
  for (const words of note ? wrap(note, width, size) : []) {
    parts.push({ entry: { text: words }, isNote: true, wide: widthOf(words, size), tall: size, x: 0, y: 0 });
  }

  let x = Infinity;
  let y = 0;
  let bottom = -size * 0.25;
  for (const part of parts) {
    if (x + part.wide > width) {
      x = 0;
      bottom += part.tall + size * 0.25;
      y = bottom - part.tall / 2;
    }

    Object.assign(part, { x, y });
    x += part.wide + size * 0.35;
  }

  const overflows = bottom > height - 2 || parts.some((part) => part.wide > width + 2);
  if (overflows && size > minFontSize) {
    return fitContent(entries, note, { width, height, size: size - 0.5 });
  }

  return { parts, size, bottom };
}

/**
 * @param {ReturnType<typeof createLayout>} layout
 * @param {NodeState} node
 * @param {number} left
 * @param {DrawEntry} drawEntry
 */
function drawNode({ width, rowHeight, size, getY }, node, left, drawEntry) {
  const isChanged = node.age !== undefined;
  const idle = node.isUp ? { entries: node.entries, text: "" } : { entries: [], text: "down" };
  const shown = isChanged ? node : { ...idle, isWrong: false };
  const height = rowHeight * 0.9;
  const padding = width * 0.05;
  const content = fitContent(shown.entries, shown.text, { width: width - 2 * padding, height, size });
  const ink = shown.isWrong ? color.wrong : color.soft;
  const opacity = isChanged ? 0.15 : 0.04;
  const outline = node.isUp ? {} : { fill: "none", stroke: color.line, "stroke-dasharray": "3 4" };
  return saying(isChanged ? describe(node) : "",
    box(left, getY(node.name) - height / 2, width, height, { rx: 7, fill: ink, "fill-opacity": opacity, ...outline }),
    ["g", { opacity: isChanged || !node.isUp ? 1 : 0.4 }, content.parts.map(({ entry, isNote, wide, tall, x, y }) => {
      const at = [left + padding + x, getY(node.name) - content.bottom / 2 + y];
      const style = { size: content.size, fill: node.isUp && !shown.isWrong ? color.ink : ink };
      return isNote ? text(at[0], at[1], entry.text, style) : drawEntry({ wide, tall, size: content.size }, entry, at);
    })]);
}

/**
 * @param {ReturnType<typeof createLayout>} layout
 * @param {{ from: string, to: string, gone: number, isLost: boolean }} message
 * @param {number} left
 */
function drawMessage({ gap, getY }, { from, to, gone, isLost }, left) {
  const progress = clamp(ease(gone), 0.01, isLost ? 0.85 : 1);
  /** @type {[number, number]} */
  const start = [left - gap, getY(from)];
  /** @type {[number, number]} */
  const end = [mix(left - gap, left - 3, progress), mix(getY(from), getY(to), progress)];
  return [line(start, end, color.lit, 1.5, {}), isLost && gone === 1 ? cross(end) : tip(start, end, color.lit)];
}

/**
 * @param {Picture} picture
 * @param {number} now
 * @param {View} view
 * @param {DrawEntry} drawEntry
 */
export function drawSnapshots(picture, now, view, drawEntry) {
  const layout = createLayout(picture, view);
  const { size, gap, width, top, count, bandHeight } = layout;
  /** @type {(lines: string[], x: number, bottom: number, fill: string) => unknown} */
  const drawLines = (lines, x, bottom, fill) =>
    lines.map((words, index) => text(x, bottom - (lines.length - index - 0.5) * size * 1.15, words, { size, fill }));
  const names = layout.names.map((name) => {
    const lines = wrap(name, layout.nameWidth + size * 1.2, size);
    return drawLines(lines, layout.inset, layout.getY(name) + lines.length * size * 0.575, color.soft);
  });
  const steps = [...picture.captions.keys()].filter((step) => picture.captions[step] && step < now + 1);
  return steps.map((step, index) => {
    const column = index % count;
    const transform = `translate(0 ${Math.floor(index / count) * bandHeight})`;
    const { nodes, messages } = stateAt(picture, Math.min(step, now));
    const left = layout.left + gap + column * (width + gap);
    return ["g", { transform }, column === 0 && names, saying(picture.captions[step],
      drawLines(layout.headings[step], left, top - size * 0.3, color.ink),
      [...nodes.values()].map((node) => drawNode(layout, node, left, drawEntry)),
      messages.map((message) => drawMessage(layout, message, left)))];
  });
}
