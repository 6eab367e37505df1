// @ts-check
// The lock, both workers, and storage, over a time axis that's to scale.
import { box, clamp, color, cross, hue, line, mix, part, sayingAt, text, tip, widthOf, wrap } from "./paint.js";

/**
 * @typedef {keyof typeof colors} Look
 * @typedef {{ at: number, second: number }} Instant
 * @typedef {{ lane: number, from: Instant, to: number, look: Look, labels: string[], lostAt?: number }} Bar
 * @typedef {{ lane: number, when: Instant, look: Look, text: string }} Mark
 * @typedef {{ lanes: string[], duration: number, clock: Instant[] }} Axes
 * @typedef {Axes & { bars: Bar[], requests: Mark[], marks: Mark[] }} Picture
 * @typedef {{ w: number, h: number }} View
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

const colors = {
  workerA: hue(0), renewed: hue(0), expired: hue(0), paused: hue(1), workerB: hue(2),
  waiting: color.line, read: color.soft, rejected: color.lit,
  late: color.wrong, dropped: color.wrong, crashed: color.wrong,
};
const lanePositions = [0, 0.26, 0.63, 1];
const lockLane = 0;
const storageLane = 2;

/** The second of the run that a time on the picture's clock shows. @param {Instant[]} clock @param {number} now */
function getSecond(clock, now) {
  const previous = clock.findLast(({ at }) => at <= now) ?? clock[0];
  const next = clock.find(({ at }) => at > now) ?? previous;
  return mix(previous.second, next.second, part(now, previous.at, next.at));
}

/** @param {Picture} picture @param {number} time @param {View} view */
function createLayout({ lanes, duration, clock, marks }, time, { w, h }) {
  const now = time + 1e-6; // Interpolating to the end of a step can fall just short of it.
  const isWide = w > 500;
  const margin = isWide ? 24 : 10;
  const size = isWide ? 14 : 12;
  const wordWidths = lanes.flatMap((name) => name.split(" ")).map((word) => widthOf(word, size) + 6);
  const left = margin + Math.max(isWide ? 100 : 60, ...wordWidths);
  const right = w - margin;
  const half = clamp(h * 0.05, 9, 17);
  return {
    lanes, now, margin, left, right, half, h, size,
    second: getSecond(clock, now),
    lastRenewal: marks.findLast(({ look, when }) => look === "renewed" && when.at <= now)?.when,
    x: (/** @type {number} */ second) => mix(left, right, second / duration),
    y: (/** @type {number} */ lane) => mix(half + 26, h - half - 30, lanePositions[lane]),
  };
}

/** @param {Picture} picture @param {Layout} layout */
function drawAxes({ lanes, duration }, { x, y, margin, left, right, size, h }) {
  const interval = [5, 10].find((step) => duration / step <= 7) ?? 20;
  const ticks = Array.from({ length: Math.floor((duration * 0.96) / interval) + 1 }, (_, index) => index * interval);
  const style = { size, fill: color.soft };
  const rows = lanes.map((name, lane) => {
    /** @type {string[]} */
    const lines = wrap(name, left - margin, size);
    return [
      lines.map((words, index) => text(margin, y(lane) + (index - (lines.length - 1) / 2) * size, words, style)),
      line([left, y(lane)], [right, y(lane)], color.rule),
    ];
  });
  return [rows, ticks.map((second) => text(x(second), h - 16, `${second} s`, { ...style, anchor: "middle" }))];
}

/** @param {Bar} bar @param {Layout} layout */
function drawBar({ lane, from, to, look, labels, lostAt = Infinity }, { x, y, half, size, now, second, lanes }) {
  const isLost = lostAt <= now;
  const isSolid = lane === storageLane && !isLost;
  if (to <= from.second && lane !== storageLane) return null;

  // A lease's end is known in advance. Other bars grow, starting with room for a letter.
  const end = lane === lockLane ? x(to) : Math.min(x(to), Math.max(x(second), x(from.second) + 22));
  const width = Math.max(5, end - x(from.second) - 2);
  const stroke = isLost ? color.wrong : colors[look];
  const candidates = isLost ? [`${labels[0]} is lost`, `${labels[1]} lost`, "lost", "×"] : labels;
  const label = candidates.find((words) => widthOf(words, size) + 6 < width);
  const isDashed = isLost || look === "paused";
  const ink = isDashed ? stroke : color.ink;
  const start = end - 1 - width;
  const outline = { stroke, "stroke-width": 1.5, "stroke-dasharray": isDashed ? "4 4" : "none" };
  const layers = [{ fill: color.stage }, { fill: stroke, "fill-opacity": isSolid ? 1 : 0.18, ...outline }];
  return sayingAt(
    from.second,
    `${lanes[lane]}: ${candidates[0]}`,
    layers.map((style) => box(start, y(lane) - half, width, 2 * half, { rx: half / 2, ...style })),
    text(start + width / 2, y(lane), label, { size, anchor: "middle", fill: isSolid ? color.stage : ink }),
  );
}

/** An arrow between a worker and storage. @param {Mark} request @param {Layout} layout */
function drawRequest({ lane, when, look, text: label }, { x, y, half, size, right, lanes }) {
  const direction = Math.sign(storageLane - lane);
  const at = x(when.second);
  const stroke = colors[look];
  const gap = look === "rejected" || look === "dropped" ? 6 : 1;
  /** @type {[number, number]} */
  const worker = [at, y(lane) + (direction < 0 ? -half : 0)];
  /** @type {[number, number]} */
  const storage = [at, y(storageLane) - direction * (half + gap)];
  const [from, to] = look === "read" ? [storage, worker] : [worker, storage];
  const isLabelLeft = look === "read" || at + 12 + widthOf(label, size) > right;
  const labelStyle = { size, fill: stroke, anchor: isLabelLeft ? "end" : "start" };
  return sayingAt(
    when.second,
    `${lanes[lane]}: ${label}`,
    line(from, to, stroke),
    direction > 0 && ["circle", { cx: at, cy: y(lane), r: 4, fill: stroke }],
    look === "dropped" ? cross(to) : tip(from, to, stroke),
    look === "rejected" && line([at - 9, to[1] + 1], [at + 9, to[1] + 1], stroke, 3),
    text(at + (isLabelLeft ? -12 : 12), (y(lane) + y(storageLane)) / 2, label, labelStyle),
  );
}

/** @param {Mark} mark @param {Layout} layout */
function drawMark({ lane, when, look, text: label }, { x, y, half, size, lanes, lastRenewal }) {
  const at = x(when.second);
  const style = { size, fill: colors[look], halo: true };
  return sayingAt(
    when.second,
    `${lanes[lane]}: ${label}`,
    look === "expired" && text(at, y(lane) - half - 12, label, { ...style, anchor: "middle" }),
    look === "crashed" && [cross([at, y(lane)]), text(at + 12, y(lane), label, style)],
    look === "renewed" && [
      line([at, y(lane + 1) - half], [at, y(lane) + half], style.fill),
      tip([at, y(lane + 1)], [at, y(lane) + half], style.fill),
      when === lastRenewal && text(at + 9, (y(lane) + y(lane + 1)) / 2, label, style),
    ],
  );
}

/** @param {Picture} picture @param {number} time @param {View} view */
export function draw(picture, time, view) {
  const layout = createLayout(picture, time, view);
  const { x, y, half, now, second } = layout;
  const isRunning = second < picture.duration - 0.001;
  return [
    drawAxes(picture, layout),
    isRunning && line([x(second), y(0) - half - 4], [x(second), y(3) + half + 4], color.lit, 1.5, { opacity: 0.5 }),
    picture.bars.filter(({ from }) => from.at <= now).map((bar) => drawBar(bar, layout)),
    picture.requests.filter(({ when }) => when.at <= now).map((request) => drawRequest(request, layout)),
    picture.marks.filter(({ when }) => when.at <= now).map((mark) => drawMark(mark, layout)),
  ];
}

/** Where each node is, for steering. @param {Picture} picture @param {number} time @param {View} view */
export function places(picture, time, view) {
  const { x, y, margin, left, half, second } = createLayout(picture, time, view);
  return new Map(picture.lanes.map((name, lane) => [name, {
    at: [(margin + left) / 2 - 6, y(lane)],
    reach: [(left - margin) / 2, half],
    outbox: [x(second), y(lane)],
    inbox: [x(second) + 60, y(lane)],
  }]));
}

/** How long a step takes to play. @param {Picture} picture @param {number} since @param {number} until */
export const seconds = ({ clock, duration }, since, until) =>
  clamp((7 * (getSecond(clock, until) - getSecond(clock, since))) / duration, 0.5, 3);
