// @ts-check
// Events on a grid, with their timestamps, their messages, and the causal past of those that are selected.
import { box, clamp, color, cross, dashed, hue, line, mix, part, pill, saying, text, tip, widthOf } from "./paint.js";

export { attach } from "./clocks-editor.js";

/**
 * @typedef {{ process: number, column: number }} Cell
 * @typedef {Cell & { name: string, stamp?: string, at?: number }} GridEvent
 * @typedef {{ name: string, from: number, to: number, droppedAt?: number }} Message
 * @typedef {{ index: number, past: number[] }} Selected
 * @typedef {{ columns: number, minEvents: number, maxMessages: number, switches: string[] }} Limits
 * @typedef {{ processes: string[], events: GridEvent[], messages: Message[], selected: Selected[], end: number }} Run
 * @typedef {Run & Limits} Picture
 * @typedef {{ focus?: Cell, sender?: Cell, draft?: { from: Cell, to: Cell, isValid: boolean } }} EditorState
 * @typedef {{ w: number, h: number, isResult?: boolean, state?: EditorState }} View
 * @typedef {[number, number]} Point
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

/** @param {Picture} picture @param {number} now @param {View} view */
function createLayout(picture, now, { w, h, state = {} }) {
  const isLarge = w > 500 && h > 250;
  const size = isLarge ? 14 : 12;
  const margin = isLarge ? 24 : 7;
  const nameWidth = Math.max(...picture.processes.map((name) => widthOf(name, size)));
  const left = margin + (isLarge ? nameWidth + 12 : 16);
  const radius = isLarge ? 16 : 12;
  const pitch = (w - left - margin) / picture.columns;
  const y = (/** @type {number} */ process) => mix(radius * 3, h - radius * 3 - 24, process / 2);
  /** @type {(cell: Cell) => Point} */
  const locate = ({ process, column }) => [left + (column + 0.5) * pitch, y(process)];
  const selected = now >= picture.end ? picture.selected : [];
  return { ...picture, selected, now, w, h, state, margin, left, radius, pitch, y, locate, size };
}

/** @param {Point} from @param {Point} to @param {number} share @returns {Point} */
const interpolate = (from, to, share) => [mix(from[0], to[0], share), mix(from[1], to[1], share)];

/** Shortens a segment at both ends. @param {Point} from @param {Point} to @param {number} gap */
function shorten(from, to, gap) {
  const share = gap / Math.hypot(to[0] - from[0], to[1] - from[1]);
  return [interpolate(from, to, share), interpolate(to, from, share)];
}

/** Every stretch of a process and every message that leads to an event.
 * @param {Selected} selection @param {number} position @param {Layout} layout */
function drawPast({ index, past }, position, { events, messages, selected, locate, radius, size, w, h }) {
  const members = [...past, index];
  const segments = [
    ...members.map((member) => [{ ...events[member], column: 0 }, events[member]]),
    ...messages.filter(({ to, droppedAt }) => members.includes(to) && droppedAt === undefined)
      .map(({ from, to }) => [events[from], events[to]]),
  ];
  const d = segments.map(([from, to]) => `M${locate(from)}L${locate(to)}`).join("");
  const stroke = hue(position + 1);
  const keyX = w / 2 + (position - selected.length / 2) * 156 + 14;
  return [
    ["path", { d, stroke, opacity: 0.22, "stroke-width": radius * 2.8, "stroke-linecap": "round" }],
    box(keyX, h - 19, 20, 10, { rx: 5, fill: stroke, opacity: 0.45 }),
    text(keyX + 26, h - 14, `causal past of ${events[index].name}`, { size, fill: stroke }),
  ];
}

/** @param {Message} message @param {Layout} layout */
function drawMessage({ from, to, droppedAt = Infinity }, { events, locate, radius, now }) {
  const { at: sentAt = Infinity, name: sender } = events[from];
  const { at: receivedAt = Infinity, name: receiver } = events[to];
  if (now < sentAt) return null;

  // A message from a process to itself arches over the events between its ends.
  const [start, end] = [locate(events[from]), locate(events[to])];
  const top = start[1] - 2 * radius;
  /** @type {Point[]} */
  const bends = start[1] === end[1] ? [[start[0] + 2 * radius, top], [end[0] - 2 * radius, top]] : [];
  const lastBend = bends.at(-1) ?? start;
  const isDropped = droppedAt <= now;
  const isReceived = !isDropped && receivedAt <= now;
  const head = isDropped ? interpolate(lastBend, end, bends.length ? 0 : 0.6) : shorten(lastBend, end, radius + 3)[1];
  const pendingColor = isDropped ? color.wrong : color.lit;
  const style = isReceived ? { stroke: color.ink } : { stroke: pendingColor, ...dashed };
  return saying(
    `Message from ${sender} to ${receiver}${isDropped ? ", lost" : ""}`,
    ["path", { d: `M${[start, ...bends, head].join("L")}`, fill: "none", "stroke-width": 1.5, ...style }],
    isDropped ? cross(head) : tip(lastBend, head, style.stroke),
  );
}

/** @param {number} index @param {Layout} layout */
function drawEvent(index, { events, messages, processes, selected, locate, radius, size, now }) {
  const { name, stamp, process, at = Infinity } = events[index];
  const [cx, cy] = locate(events[index]);
  const position = selected.findIndex((selection) => selection.index === index);
  const isSelected = position >= 0;
  const accent = isSelected ? hue(position + 1) : color.ink;
  const progress = at < Infinity ? part(now, at - 1, at) : 0;
  const hasArrowBelow = messages.some(({ from, to }) =>
    [from, to].includes(index) && Math.max(events[from].process, events[to].process) > process);
  const side = process === 0 || hasArrowBelow ? -1 : 1;
  const outline = progress < 1 ? { stroke: color.line, "stroke-dasharray": "3 3" } : { stroke: accent };
  const nameStyle = { size: size + 1, anchor: "middle", bold: isSelected, fill: isSelected ? color.stage : color.ink };
  const stampStyle = { size, anchor: "middle", fill: accent, halo: process === 1, opacity: progress };
  return saying(
    progress < 1 ? "" : `${name} on ${processes[process]}: ${stamp}`,
    ["circle", { cx, cy, r: radius, fill: isSelected ? accent : color.plate, "stroke-width": 1.25, ...outline }],
    text(cx, cy - 1, `${name} `, { ...nameStyle, opacity: mix(0.55, 1, progress) }),
    progress > 0 && text(cx, cy + side * radius * 2.1, stamp, stampStyle),
  );
}

/** A button on top of an event or an empty position. @param {Cell} cell @param {Layout} layout */
function drawCell(cell, { events, messages, processes, selected, state, locate, radius, pitch }) {
  const isHere = (/** @type {Cell=} */ other) => other?.process === cell.process && other.column === cell.column;
  const index = events.findIndex(isHere);
  const incoming = messages.find(({ to, droppedAt }) => to === index && droppedAt === undefined);
  const [cx, cy] = locate(cell);
  const label = index < 0
    ? `Empty position ${cell.column + 1} on ${processes[cell.process]}`
    : `Event ${events[index].name} on ${processes[cell.process]}, timestamp ${events[index].stamp}`;
  const attributes = {
    key: `cell${cell.process}.${cell.column}`,
    role: "button",
    tabindex: isHere(state.focus ?? { process: 0, column: 0 }) ? 0 : -1,
    "aria-label": incoming ? `${label}, receives from ${events[incoming.from].name}` : label,
    "aria-pressed": selected.some((selection) => selection.index === index),
    "data-process": cell.process,
    "data-column": cell.column,
  };
  const reach = Math.min(pitch / 2, radius + 10);
  return ["g", attributes,
    ["circle", { cx, cy, r: reach, fill: "transparent" }],
    index < 0 && ["circle", { cx, cy, r: 3, fill: color.line }],
    isHere(state.sender) && ["circle", { cx, cy, r: radius + 5, fill: "none", stroke: color.lit, ...dashed }]];
}

/** A long name moves off its line, away from the timestamps.
 * @param {string} name @param {number} process @param {Layout} layout */
function getNameOffset(name, process, { margin, left, radius, size }) {
  if (margin + widthOf(name, size) <= left + 4) return 0;
  return (process === 0 ? 1 : -1) * (radius + size);
}

/** Marks a pair that Lamport timestamps order, although they're concurrent. @param {Layout} layout */
function drawFalseOrder({ selected, events, locate, radius, size, w }) {
  const pair = selected.map(({ index }) => events[index]).sort((a, b) => Number(a.stamp) - Number(b.stamp));
  const isConcurrent = selected.every(({ past }) => selected.every(({ index }) => !past.includes(index)));
  if (!isConcurrent || !(Number(pair[0]?.stamp) < Number(pair[1]?.stamp))) return null;
  const [from, to] = shorten(locate(pair[0]), locate(pair[1]), radius);
  const [x, y] = interpolate(from, to, 0.5);
  const label = `${pair[0].stamp} < ${pair[1].stamp}, but no path`;
  const half = widthOf(label, size) / 2 + size;

  // The label is opaque, so that neither its own line nor a message runs through it.
  const badge = pill([clamp(x, half, w - half), y], label, color.wrong, size);
  return saying(label, line(from, to, color.wrong, 2, dashed), badge);
}

/** The message that's being dragged. @param {Layout} layout */
function drawDraft({ state: { draft }, locate, radius }) {
  if (!draft) return null;
  const [from, to] = shorten(locate(draft.from), locate(draft.to), radius);
  const stroke = draft.isValid ? color.lit : color.line;
  return [line(from, to, stroke, 2, draft.isValid ? {} : dashed), tip(from, to, stroke)];
}

/** @param {Picture} picture @param {number} now @param {View} view */
export function draw(picture, now, view) {
  const layout = createLayout(picture, now, view);
  const { processes, columns, y, margin, left, size, w } = layout;
  const cells = processes.flatMap((_, process) =>
    Array.from({ length: columns }, (_, column) => ({ process, column })));
  return [
    ["g", {},
      processes.map((name, process) => [
        text(margin, y(process) + getNameOffset(name, process, layout), name, { size, fill: color.soft }),
        line([left + 4, y(process)], [w - margin, y(process)], color.rule),
      ]),
      layout.selected.map((selection, position) => drawPast(selection, position, layout)),
      picture.messages.map((message) => drawMessage(message, layout)),
      picture.events.map((_, index) => drawEvent(index, layout)),
      drawFalseOrder(layout),
      drawDraft(layout)],
    view.isResult && ["g", {}, cells.map((cell) => drawCell(cell, layout))],
  ];
}

/** For steering, a process is at its next event. @param {Picture} picture @param {number} now @param {View} view */
export function places(picture, now, view) {
  const { events, messages, locate, radius, margin, y } = createLayout(picture, now, view);
  const messageSpots = Object.fromEntries(
    messages.map(({ name, from, to }) => [name, interpolate(locate(events[from]), locate(events[to]), 0.5)]));
  return new Map(picture.processes.map((name, process) => {
    const next = events.find((event) => event.process === process && (event.at ?? Infinity) > now);
    const at = next ? locate(next) : [margin + radius, y(process)];
    return [name, { at, reach: [radius, radius], inbox: at, messageSpots }];
  }));
}

/** How long a step takes to play. @param {Picture} _picture @param {number} since @param {number} until */
export const seconds = (_picture, since, until) => clamp((until - since) * 0.5, 0.5, 2.5);
