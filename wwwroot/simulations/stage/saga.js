// @ts-check
// A saga's steps, and the way back beside them. They run to the right, or down on a phone. See SagaScene.cs.
import { clamp, color, hue, part, saying, sayingAt, wrap } from "./paint.js";
import { arrow, arrowhead, curve, disc, findFitting, fitSize, label, segment, tapAreas, tile, tint } from "./shapes.js";

/**
 * @typedef {{ at: number, look: string, text: string }} State
 * @typedef {{ titles: string[], states: State[], reachedAt?: number, number?: number, icon?: number,
 *   target?: import("./shapes.js").Target }} Card
 * @typedef {{ start: string, steps: Card[], undos: Card[], finished: Card, canceled: Card, failing?: number,
 *   notice: State[] }} Picture
 * @typedef {{ center: number[], width: number, height: number }} Place
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

const minPitch = 72;
const idleInk = "#8793bd";
const outline = { "stroke-dasharray": "4 4" };

/** @type {Record<string, string>} */
const inks = { done: hue(0), undone: color.soft, undo: hue(1), failed: color.wrong, left: color.lit };

/** A plane, a bed, a car, a train, and a flag, on a grid of 24. */
const icons = [
  "M21 4 3 11l7 3 3 7ZM10 14l5-5",
  "M3 6v13m0-4h18v4m0-4v-2a3 3 0 0 0-3-3h-7v5",
  "M3 16v-4l3-6h12l3 6v4ZM3 12h18M7 16v3m10-3v3",
  "M6 4h12v12H6ZM6 11h12M8 20l2-4m6 4-2-4",
  "M6 21V4h12l-3 4 3 4H6",
];

/** @param {number} width */
const getEndLength = (width) => (width < 640 ? 70 : 92);

/** @param {Picture} picture @param {number} width */
const needsColumn = ({ steps }, width) => (width - 2 * getEndLength(width) - 32) / steps.length < minPitch;

/** @param {Picture} picture @param {number} width */
export const getMinHeight = (picture, width) =>
  (needsColumn(picture, width) ? 84 + 58 * picture.steps.length + (picture.notice.length ? 40 : 0) : 250);

/** @param {Picture} picture @param {number} w @param {number} h */
function createLayout(picture, w, h) {
  const isColumn = needsColumn(picture, w);
  const count = picture.steps.length;
  const endLength = isColumn ? 24 : getEndLength(w);
  const margin = w < 640 ? 10 : 20;
  const [from, to] = isColumn ? [4, h - 4 - (picture.notice.length ? 40 : 0)] : [margin, w - margin];
  const pitch = (to - from - 2 * endLength - 16) / count;
  const [width, height] = isColumn
    ? [Math.min(170, w / 2 - 34), Math.min(52, pitch - 16)]
    : [Math.min(160, 0.8 * pitch), Math.min(80, 0.24 * h)];
  const rows = isColumn ? [0.25 * w, 0.75 * w] : [0.33 * h, 0.73 * h];

  /** @param {number} along @param {number} row */
  const locate = (along, row) => (isColumn ? [rows[row], along] : [along, rows[row]]);
  return {
    w, h, isColumn,
    size: w < 640 ? 13 : 16,
    /** @param {number} step @param {number} row @returns {Place} */
    place: (step, row) => ({ center: locate(from + endLength + 8 + pitch * (step + 0.5), row), width, height }),
    /** @param {boolean} isLast @param {number} row @returns {Place} */
    placeEnd: (isLast, row) => ({
      center: locate(isLast ? to - endLength / 2 : from + endLength / 2, row),
      width: isColumn ? Math.min(width, 132) : endLength,
      height: isColumn ? endLength : 50,
    }),
  };
}

/** Where a line toward a point leaves a card. @param {Place} place @param {number[]} toward */
function getEdge({ center: [x, y], width, height }, toward) {
  return [x + Math.sign(toward[0] - x) * (width / 2 + 2), y + Math.sign(toward[1] - y) * (height / 2 + 2)];
}

/** @param {Card} card @param {number} now */
const getProgress = ({ reachedAt }, now) => (reachedAt === undefined ? 0 : part(now, reachedAt, reachedAt + 0.5));

/** @param {Place} from @param {Place} to @param {number} share @param {string} ink */
function drawLink(from, to, share, ink) {
  const [tail, head] = [getEdge(from, to.center), getEdge(to, from.center)];
  return share > 0 ? arrow(tail, head, ink, share, 2.4) : segment(tail, head, color.rule, 1.5, outline);
}

/** From the failed step to the way back. @param {Place} from @param {number[]} corner @param {Place} to */
function drawTurn(from, corner, to, /** @type {number} */ share) {
  const head = getEdge(to, corner);
  const dashes = { pathLength: 1, "stroke-dasharray": `${share} 1` };
  return share > 0 && [
    curve(`M${getEdge(from, corner)}Q${corner} ${head}`, color.wrong, 2.4, dashes),
    share > 0.9 && arrowhead(corner, head, color.wrong),
  ];
}

/** @param {Card} card @param {Place} place @param {number} now @param {Layout} layout */
function drawCard({ titles, states, number, icon }, { center: [x, y], width, height }, now, { size }) {
  const state = states.findLast(({ at }) => at <= now);
  const ink = inks[state?.look ?? ""];
  const iconPath = width >= 130 ? icons[icon ?? -1] : undefined;
  const room = width - (iconPath ? 52 : 10);
  const textX = iconPath ? x + 20 : x;
  const title = findFitting(titles, room, size - 2) || titles[titles.length - 1];
  const note = state?.text ?? "";
  const offset = Math.min(0.21 * height, 0.72 * size);
  return sayingAt(ink ? number : undefined, ink ? `${titles[0]}: ${note}` : "",
    tile([x, y], width, height, ink
      ? { rx: 12, fill: tint(ink), stroke: ink }
      : { rx: 12, fill: color.stage, stroke: color.rule, ...outline }),
    iconPath && curve(iconPath, ink ?? color.line, 1.9, { transform: `translate(${x - width / 2 + 16} ${y - 12})` }),
    label([textX, note ? y - offset : y], title,
      { size: fitSize(title, room, size), fill: ink ? color.ink : idleInk, bold: true }),
    label([textX, y + offset], note, { size: fitSize(note, room, size - 1.5), fill: ink ?? idleInk }));
}

/** @param {Card} card @param {Place} place @param {number} now @param {Layout} layout */
function drawNumber({ states, number }, { center: [x, y], width, height }, now, { size }) {
  const ink = inks[states.findLast(({ at }) => at <= now)?.look ?? ""];
  const corner = [x - width / 2 + 2, y - height / 2 + 2];
  return ink && [
    disc(corner, 0.72 * size, { fill: ink }),
    label(corner, number, { size: size - 2, fill: color.stage, bold: true }),
  ];
}

/** @param {string} words @param {Place} place @param {string | false} fill @param {Layout} layout */
function drawEnd(words, { center: [x, y], width, height }, fill, { isColumn }) {
  const lines = isColumn ? [words] : [words.split(" ")[0], words.split(" ").slice(1).join(" ")];
  const size = Math.min(...lines.map((one) => fitSize(one, width - 12, isColumn ? 12.5 : 13.5)));
  return saying(fill ? words : "",
    tile([x, y], width, height,
      { rx: height / 2, ...(fill ? { fill } : { fill: "none", stroke: color.rule, ...outline }) }),
    lines.map((one, index) => label([x, y + 1.2 * size * (index + 0.5 - lines.length / 2)], one,
      { size, fill: fill ? color.stage : idleInk, bold: true })));
}

/** What another service does about the first step. @param {State} state @param {Layout} layout */
function drawNotice({ look, text }, { w, h, isColumn, size, place }) {
  const ink = look === "done" ? hue(2) : inks[look];
  const { center: [stepX, stepY], height } = place(0, 0);
  const [x, y] = isColumn ? [22, h - 20] : [stepX, 18];
  const fontSize = Math.min(14, size - 0.5);
  const lines = wrap(text, w - x - 30, fontSize);
  return saying(text,
    !isColumn && arrow([x, stepY - height / 2 - 2], [x, y + 12], ink),
    curve("M0 0h24v16H0Zm0 1 12 9 12-9", ink, 1.9, { transform: `translate(${x - 12} ${y - 8})` }),
    lines.map((/** @type {string} */ words, /** @type {number} */ index) => label(
      [x + 22, y + 15 * (index + 0.5 - lines.length / 2)], words, { size: fontSize, fill: ink, anchor: "start" })));
}

/** The arrows of the way back. @param {Picture} picture @param {number} now @param {Layout} layout */
function drawWayBack({ undos, canceled, failing }, now, { place, placeEnd }) {
  const cards = [canceled, ...undos];
  const places = [placeEnd(false, 1), ...undos.map((_, step) => place(step, 1))];
  return [
    undos.map((_, step) =>
      segment(place(step, 0).center, place(step, 1).center, color.rule, 1.5, { "stroke-dasharray": "2 5" })),
    undos.map((_, index) => drawLink(places[index + 1], places[index], getProgress(cards[index], now), inks.undo)),
    failing !== undefined &&
      drawTurn(place(failing, 0), place(failing, 1).center, places[failing], getProgress(cards[failing], now)),
  ];
}

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
export function draw(picture, now, view) {
  const { steps, undos, finished, canceled } = picture;
  const layout = createLayout(picture, view.w, view.h);
  const { place, placeEnd, isColumn } = layout;
  const forward = [placeEnd(false, 0), ...steps.map((_, step) => place(step, 0)), placeEnd(true, 0)];
  const cards = [steps, undos].flatMap((row, index) =>
    row.map((card, step) => ({ card, key: `${index}.${step}`, target: card.target, ...place(step, index) })));
  const getEndFill = (/** @type {Card} */ card) => card.states.some(({ at }) => at <= now) && color.right;
  const notice = picture.notice.findLast(({ at }) => at <= now);

  /** @param {string} words @param {number} row @param {string} fill */
  const drawCaption = (words, row, fill) => {
    const { center: [, y], height } = place(0, row);
    return label([view.w / 2, y + (row ? 1 : -1) * (height / 2 + 24)], words, { size: layout.size - 1.5, fill });
  };
  return [
    ["g", {}, [...steps, finished].map((card, index) =>
      drawLink(forward[index], forward[index + 1], getProgress(card, now),
        card === finished ? color.right : inks.done))],
    ["g", {}, drawWayBack(picture, now, layout)],
    drawEnd(picture.start, forward[0], color.ink, layout),
    ["g", {}, cards.map((item) => drawCard(item.card, item, now, layout))],
    drawEnd(finished.titles[0], placeEnd(true, 0), getEndFill(finished), layout),
    drawEnd(canceled.titles[0], placeEnd(false, 1), getEndFill(canceled), layout),
    ["g", {}, notice && drawNotice(notice, layout)],
    ["g", {}, !isColumn && [
      picture.notice.length === 0 && drawCaption("Forward: each service commits on its own", 0, inks.done),
      undos.length > 0 &&
        drawCaption("Back: a new transaction undoes each step", 1, picture.failing ? inks.undo : idleInk),
    ]],
    tapAreas(view, cards),
    ["g", { "pointer-events": "none" }, cards.map((item) => drawNumber(item.card, item, now, layout))],
  ];
}

/** @param {Picture} _picture @param {number} since @param {number} until */
export const seconds = (_picture, since, until) => clamp(1.1 * (until - since), 0.8, 3);
