// @ts-check
// Two-phase commit as a sequence diagram. Time runs to the right, or down on a phone. CommitScene.cs supplies the data.
import { clamp, color, dashed, hue, mix, part, sayingAt } from "./paint.js";
import {
  arrow, badge, between, curve, disc, findFitting, fitSize, label, segment, tapAreas, tile, tint, uprightLabel,
} from "./shapes.js";

/**
 * @typedef {import("./shapes.js").Target} Target
 * @typedef {{ name: string, target: Target }} Party
 * @typedef {{ from: number, to: number, isCrash: boolean, labels: string[] }} Phase
 * @typedef {{ lane: number, from: number, to: number, look: string, labels: string[] }} Span
 * @typedef {{ from: number, to: number, leaves: number, arrives: number, look: string, text: string }} Message
 * @typedef {{ coordinator: Party, databases: Party[], isReplicated: boolean, phases: Phase[], spans: Span[],
 *   messages: Message[], crashPoints: { at: number, target: Target }[], end: number }} Picture
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

const coordinator = -1;
const minHorizontalWidth = 480;

/** @type {Record<string, string>} */
const messageInks =
  { request: hue(0), yes: color.lit, no: color.wrong, question: hue(1), commit: color.right, abort: color.soft };

/** @type {Record<string, { fill: string, stroke: string, ink: string }>} */
const spanStyles = {
  locked: { fill: tint(color.lit), stroke: color.lit, ink: color.ink },
  blocked: { fill: color.wrong, stroke: color.wrong, ink: color.stage },
  commit: { fill: color.right, stroke: color.right, ink: color.stage },
  abort: { fill: color.rule, stroke: color.line, ink: color.ink },
  down: { fill: tint(color.wrong, 0.16), stroke: color.wrong, ink: color.ink },
};

/** @param {Picture} picture @param {number} width */
export function getMinHeight({ databases }, width) {
  if (width >= minHorizontalWidth) {
    return 200 + 24 * databases.length;
  }

  return databases.length > 2 ? 460 : 366; // More than two names stand upright.
}

/** @param {Picture} picture @param {number} w @param {number} h */
function createLayout({ databases, end }, w, h) {
  const isVertical = w < minHorizontalWidth && h > w / 2;
  const others = databases.length - 1;
  const isCrowded = isVertical && others > 1;
  const size = w < 640 ? 12 : 13.5;
  const nameWidth = w < 640 ? 84 : 108;

  // `thickness` is a database's bar, and `first` and `last` are the outer edges of the outer bars.
  const thickness = isVertical ? Math.min(76, 104 / others - 3) : Math.min(36, (h - 150) / databases.length - 3);
  const [first, last] = isVertical ? [26, w - 6] : [42, h - 14];
  const getDatabase = (/** @type {number} */ lane) =>
    (lane === 0 ? first + thickness / 2 : last - thickness / 2 - (others - lane) * (thickness + 3));
  const middle = (getDatabase(0) + getDatabase(1)) / 2;
  const nameHeight = isCrowded ? 84 : 48;
  const nameGap = w < 640 ? 36 : 24;
  const start = isVertical ? nameHeight : nameWidth + nameGap;
  const along = (/** @type {number} */ time) => mix(start, isVertical ? h - 4 : w - 10, time / end);
  const across = (/** @type {number} */ lane) => (lane === coordinator ? middle : getDatabase(lane));

  /** Orders a pair of values along and across time as x and y. @param {number} first @param {number} second */
  const orient = (first, second) => (isVertical ? [second, first] : [first, second]);
  return { w, h, isVertical, isCrowded, size, nameWidth, thickness, start, along, across, orient };
}

/** @param {Phase} phase @param {Layout} layout */
function drawPhase({ from, to, isCrash, labels }, { w, h, isVertical, size, along }) {
  const length = along(to) - along(from) - 3;
  const middle = (along(from) + along(to)) / 2;
  const band = { fill: isCrash ? color.wrong : "#ffffff", "fill-opacity": isCrash ? 0.07 : 0.045 };
  const style = { size, bold: true, fill: isCrash ? color.wrong : color.ink };
  const words = findFitting(labels, length + 2, size);
  return isVertical
    ? [tile([w / 2, middle], w - 4, length, band), uprightLabel([13, middle], words, style)]
    : [tile([middle, h / 2], length, h - 8, band), label([middle, 22], words, style)];
}

/** @param {Span} span @param {number} now @param {Layout} layout */
function drawLog({ from, to, labels: [title, decision] }, now, { isVertical, along, across, orient }) {
  const [x, y] = orient(along((from + to) / 2), across(coordinator));
  const [width, height] = isVertical ? [96, 36] : [Math.min(104, along(to) - along(from) + 6), 44];
  return sayingAt(from, `The coordinator logs ${decision}`, ["g", { opacity: clamp(1.5 * (now - from)) },
    tile([x, y], width, height, { fill: color.ink, rx: 6 }),
    label([x, y - 0.22 * height], findFitting([title, "Log"], width - 4, 11.5), { size: 11.5, fill: color.rule }),
    label([x, y + 0.2 * height], decision, { size: fitSize(decision, width - 6), fill: color.stage, bold: true })]);
}

/** @param {Span} span @param {string} name @param {number} now @param {Layout} layout */
function drawSpan({ lane, from, to, look, labels }, name, now, layout) {
  const { isVertical, isCrowded, size, along, across, orient } = layout;
  const { fill, stroke, ink } = spanStyles[look];
  const length = along(Math.min(to, now)) - along(from);
  const outageThickness = isVertical ? 60 : 36;
  const thickness = lane === coordinator ? outageThickness : layout.thickness;
  const center = orient(along(from) + length / 2, across(lane));
  const [width, height] = orient(length, thickness);
  const style = { size: Math.min(size, thickness - 4), fill: ink, bold: true };
  const isUpright = isCrowded && lane !== coordinator;
  const words = findFitting(labels, (isUpright ? height : width) - 6, style.size);
  return sayingAt(from, `${name}: ${labels[0]}`,
    tile(center, width, height, { fill, stroke, ...(look === "down" && dashed) }),
    isUpright && words.length > 1
      ? uprightLabel(center, words, style)
      : (!isVertical || length > 14) && label(center, words, style));
}

/** @param {Message} message @param {(lane: number) => string} getName @param {number} now @param {Layout} layout */
function drawMessage({ from, to, leaves, arrives, look, text }, getName, now, layout) {
  const { isVertical, size, thickness, along, across, orient } = layout;
  const getEnd = (/** @type {number} */ lane, /** @type {number} */ time) =>
    orient(along(time), across(lane) + Math.sign(across(coordinator) - across(lane)) * (thickness / 2 + 1));
  const [tail, head] = [getEnd(from, leaves), getEnd(to, arrives)];
  const share = part(now, leaves, arrives);

  // A label stays near its sender, clear of the reply's label and of the coordinator's lane.
  const isBetweenPeers = from !== coordinator && to !== coordinator;
  const isDecision = look === "commit" || look === "abort";
  const usualPlace = isVertical || isDecision ? 0.52 : 0.3;
  const place = isBetweenPeers ? 0.19 : usualPlace;
  return sayingAt(leaves, `${getName(from)} to ${getName(to)}: ${text}`,
    arrow(tail, head, messageInks[look], share),
    share >= place && badge(between(tail, head, place), text, messageInks[look], Math.min(size, 13) - 0.5));
}

/** @param {number[]} center @param {number} width @param {number} height @param {string} ink */
function drawCylinder([x, y], width, height, ink) {
  const rim = (/** @type {number} */ sweep, /** @type {number} */ dx) => `a${width / 2} 5 0 0 ${sweep} ${dx} 0`;
  const corner = `M${x - width / 2} ${y - height / 2 + 5}`;
  return [
    curve(`${corner}${rim(1, width)}v${height - 10}${rim(1, -width)}z`, ink, 1.6, { fill: tint(ink) }),
    curve(`${corner}${rim(0, width)}`, ink, 1.6),
  ];
}

/** @param {Picture} picture @param {number} lane @param {Layout} layout */
function placeName({ databases }, lane, { isVertical, isCrowded, nameWidth, thickness, start, across }) {
  if (isVertical) {
    const isUpright = isCrowded && lane !== coordinator;
    const width = lane === coordinator ? 92 : thickness;
    return { center: [across(lane), start / 2 - 2], width, height: isUpright ? start - 14 : 34 };
  }

  const height = databases.length > 2 && lane !== coordinator ? thickness : 46;
  return { center: [nameWidth / 2 + 10, across(lane)], width: nameWidth, height };
}

/** @param {Picture} picture @param {number} lane @param {Layout} layout */
function drawDatabase(picture, lane, layout) {
  const { center, width, height } = placeName(picture, lane, layout);
  const { name } = picture.databases[lane];
  const ink = hue(2);
  const style = { size: fitSize(name, (layout.isCrowded ? height : width) - 8, layout.size + 1), bold: true };
  if (picture.databases.length === 2) {
    return [drawCylinder(center, width, height, ink), label([center[0], center[1] + 5], name, style)];
  }

  return [
    tile(center, width, height, { fill: tint(ink), stroke: ink }),
    layout.isCrowded ? uprightLabel(center, name, style) : label(center, name, style),
  ];
}

/** @param {Picture} picture @param {number} now @param {Layout} layout */
function drawCoordinator(picture, now, layout) {
  const { center: [x, y], width, height } = placeName(picture, coordinator, layout);
  const { name } = picture.coordinator;
  const ink = picture.spans.some(({ look, from }) => look === "down" && now > from) ? color.wrong : hue(0);
  return [
    picture.isReplicated && [6, 3].map((shift) =>
      tile([x + shift, y - shift], width, height, { fill: tint(hue(0)), stroke: hue(0) })),
    tile([x, y], width, height, { fill: tint(ink, 0.26), stroke: ink }),
    label([x, y], name, { size: fitSize(name, width - 4, layout.size + 1), bold: true }),
  ];
}

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
export function draw(picture, now, view) {
  const layout = createLayout(picture, view.w, view.h);
  const { along, across, orient, start } = layout;
  const parties = [picture.coordinator, ...picture.databases];
  const getName = (/** @type {number} */ lane) => parties[lane + 1].name;
  const getRecipients = (/** @type {number} */ lane) =>
    (lane === 1 ? picture.databases.slice(1).map(({ name }) => name).join(", ") : getName(lane));
  const crashPoints = (view.isResult && !view.isReadOnly ? picture.crashPoints : []).map(({ at, target }) =>
    ({ key: target.change, target, center: orient(along(at), across(coordinator)), width: 16, height: 16 }));
  return [
    ["g", {}, picture.phases.map((phase) => drawPhase(phase, layout))],
    ["g", {}, parties.map((_, index) =>
      segment(orient(start - 26, across(index - 1)), orient(along(picture.end), across(index - 1)), color.line))],
    ["g", {}, picture.spans.filter(({ from }) => from < now).map((span) =>
      (span.look === "log" ? drawLog(span, now, layout) : drawSpan(span, getName(span.lane), now, layout)))],
    ["g", {}, picture.messages.filter(({ leaves }) => leaves < now)
      .map((message) => drawMessage(message, getRecipients, now, layout))],
    ["g", {}, picture.databases.map((_, lane) => drawDatabase(picture, lane, layout))],
    ["g", {}, drawCoordinator(picture, now, layout)],
    ["g", {}, crashPoints.map(({ center }) => disc(center, 5, { fill: color.stage, stroke: color.lit }))],
    tapAreas(view, [
      ...parties.map(({ target }, index) =>
        ({ key: `party${index}`, target, ...placeName(picture, index - 1, layout) })),
      ...crashPoints,
    ]),
  ];
}

/** @param {Picture} _picture @param {number} since @param {number} until */
export const seconds = (_picture, since, until) => clamp(0.55 * (until - since), 0.8, 2.4);
