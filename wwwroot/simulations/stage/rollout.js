// @ts-check
// A migration plan, the pods that run during one of its steps, and the table that they share.
import { box, color, dashed, hue, mix, saying, widthOf } from "./paint.js";
import { arrow, fitSize, label, tile, tint } from "./shapes.js";

/**
 * @typedef {{ name: string, count: number, text: string, writes: boolean[] }} PodGroup
 * @typedef {{ text: string, look?: string }} Cell
 * @typedef {{ name: string, cells: (Cell | null)[], note: string, hasProblem: boolean }} Row
 * @typedef {{ title: string, pods: PodGroup[], rows: Row[] }} Frame
 * @typedef {{ frames: Frame[], columns: string[] }} Picture
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

const maxPodsPerRow = 10;

export const getMinHeight = () => 280;

export const seconds = () => 0.8;

/** @param {Picture} picture @param {number} now @param {{ w: number, h: number }} view */
function createLayout({ frames, columns }, now, { w, h }) {
  const step = Math.max(0, Math.min(frames.length - 1, Math.ceil(now - 1e-6)));
  const size = w < 560 ? 12.5 : 15;
  const width = Math.min(w - 16, 700);
  const height = Math.min(h, 380);
  const y = (/** @type {number} */ share) => (h - height) / 2 + share * height;
  const columnWidth = Math.min(width * 0.36, 190);
  const columnX = (/** @type {number} */ column) => w / 2 + (column - 0.5) * (columnWidth + 6);
  const progress = Math.min(1, now - step + 1);
  return { ...frames[step], frames, columns, step, progress, w, size, width, height, y, columnWidth, columnX };
}

/** @param {Layout} layout */
function drawPlan({ frames, step, w, width, size, y }) {
  const titles = frames.slice(1).map((frame) => frame.title);
  const pitch = Math.min(width / titles.length, 150);
  const isTight = titles.some((title) => widthOf(title, size - 1) > pitch - 10);
  return titles.map((title, index) => {
    const x = w / 2 + (index - (titles.length - 1) / 2) * pitch;
    const isNow = index + 1 === step;
    const lines = isTight ? title.split(" ") : [title];
    const fill = isNow ? color.ink : "none";
    const ink = isNow ? color.stage : color.soft;
    return saying(isNow ? `Step ${step} of ${titles.length}: ${title}` : "",
      tile([x, y(0.07)], pitch - 4, 30, { fill, stroke: color.line, ...(index >= step && dashed) }),
      lines.map((words, row) => label([x, y(0.07) + (row - (lines.length - 1) / 2) * 12], words,
        { size: size - 1, fill: ink, bold: isNow })));
  });
}

/** @param {PodGroup} group @param {number} index @param {Layout} layout */
function drawPods({ name, count, text, writes }, index, layout) {
  const { pods, rows, w, width, height, size, y, columnX, progress } = layout;
  const cardWidth = Math.min(width / 2 - 4, 270);
  const x = w / 2 + (index - (pods.length - 1) / 2) * (cardWidth + 8);
  const ink = hue(index);
  const perRow = Math.min(count, maxPodsPerRow);
  const lines = Math.ceil(count / perRow);
  const pitch = Math.min((cardWidth - 16) / perRow, 0.09 * height / lines);
  return saying(`${name} ${text}`,
    writes.map((isWritten, column) => isWritten && arrow(
      [mix(x, columnX(column), 0.2), y(0.46)], [mix(x, columnX(column), 0.85), y(0.6)],
      rows[0].cells[column] ? ink : color.wrong, progress)),
    tile([x, y(0.31)], cardWidth, 0.28 * height, { rx: 12, fill: tint(ink, 0.14), stroke: ink }),
    label([x, y(0.215)], name, { size: size - 1, fill: ink }),
    Array.from({ length: count }, (_, pod) => tile(
      [x + (pod % perRow - (perRow - 1) / 2) * pitch, y(0.305) + (Math.floor(pod / perRow) - (lines - 1) / 2) * pitch],
      0.8 * pitch, 0.8 * pitch, { rx: pitch / 5, fill: ink })),
    label([x, y(0.4)], text, { size: fitSize(text, cardWidth - 10, size), bold: true }));
}

/** @param {string} name @param {number} column @param {Layout} layout */
function drawColumn(name, column, { rows, size, height, y, columnWidth, columnX }) {
  const x = columnX(column);
  const [top, rowHeight] = [y(0.61), 0.095 * height];
  const getY = (/** @type {number} */ row) => top + (row + 1.5) * rowHeight;
  const exists = Boolean(rows[0].cells[column]);
  const look = exists ? { fill: color.plate, stroke: color.line } : { fill: "none", stroke: color.line, ...dashed };
  const contents = rows.filter((row) => row.name).map((row) => `${row.name} ${row.cells[column]?.text}`);
  return saying(`Column ${name}: ${exists ? contents.join(", ") || "empty" : "doesn't exist"}`,
    box(x - columnWidth / 2, top, columnWidth, (rows.length + 1) * rowHeight + 3, { rx: 8, ...look }),
    label([x, getY(-1)], name, { size, fill: exists ? color.ink : color.line, bold: true }),
    !exists && label([x, getY((rows.length - 1) / 2)], "no such column", { size: size - 1, fill: color.soft }),
    rows.map(({ cells }, row) => {
      const cell = cells[column];
      const ink = { wrong: color.wrong, faint: color.soft }[cell?.look ?? ""] ?? color.right;
      return cell?.text && [
        tile([x, getY(row)], columnWidth - 10, rowHeight - 4, { fill: tint(ink, 0.18) }),
        label([x, getY(row)], cell.text, { size, fill: ink }),
      ];
    }),
    column === 0 && rows.map((row, index) =>
      label([x - columnWidth / 2 - 8, getY(index)], row.name, { size, fill: color.soft, anchor: "end" })));
}

/** @param {Picture} picture @param {number} now @param {{ w: number, h: number }} view */
export function draw(picture, now, view) {
  const layout = createLayout(picture, now, view);
  const { note, hasProblem } = layout.rows[layout.rows.length - 1];
  const noteStyle = { size: layout.size, fill: hasProblem ? color.wrong : color.soft, bold: hasProblem };
  return [
    ["g", {}, drawPlan(layout)],
    ["g", {}, layout.pods.map((group, index) => drawPods(group, index, layout))],
    ["g", {}, picture.columns.map((name, column) => drawColumn(name, column, layout))],
    saying(note, label([view.w / 2, layout.y(0.955)], note, noteStyle)),
  ];
}
