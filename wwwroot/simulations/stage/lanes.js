// Lanes in time: who holds what, for how long, and which message arrives when. Nothing is drawn before it has happened.
import { box, clamp, color, cross, dashed, hue, line, mix, part, pill, sayingAt, text, tip, widthOf, wrap } from "./paint.js";
import { drawDial, drawPhases, drawRamp, getBaseline, titleHeight } from "./lanes-shapes.js";

const soon = 1e-6;

function arrange({ lanes, begin, end, ticks, roomBelow, titles, marks, ramps }, now, { w, h, small, since, id }) {
  const size = small ? 12 : 14.5;
  const names = lanes.map((name) => name.split("|").at(small ? -1 : 0));
  const isCrowded = titles.length + ramps.length > 0 || marks.some((one) => one.dial !== undefined);
  const isStacked = small && lanes.length < 5 && !isCrowded; // whether each name has room above its lane
  const nameRoom = small && isCrowded ? 0 : 150;
  const nameWidth = Math.max(...names.flatMap((name) => wrap(name, nameRoom, size)).map((words) => widthOf(words, size)));
  const left = isStacked ? 12 : (small ? 14 : 40) + Math.min(150, nameWidth);
  const [right, bottom] = [w - (small ? 14 : 48) / (isCrowded ? 2 : 1), h - (ticks.length ? 24 : 4)];
  const above = titles.length ? titleHeight : 0;
  const rowOf = (lane) => (lane > roomBelow ? lane + 0.8 : lane);
  const rows = rowOf(lanes.length);
  const high = Math.min((bottom - above - 6) / rows, 130);
  const thick = clamp(high * (isStacked ? 0.36 : 0.48), Math.min(high - 2, 15), small ? 24 : 36);
  const top = (bottom + above - high * rows) / 2;
  const dialRadius = clamp(high * 0.5 - size * 2, 13, small ? 18 : 28);
  const middle = (lane) => top + high * (rowOf(lane) + 0.5) + (isStacked ? Math.min(6, high / 6) : 0);
  const isNew = (when) => when > since + soon && when <= now + soon;

  // Of two labels that would cover each other, the one that asks first is drawn.
  const taken = [];
  const isFree = (x, y, half) => !taken.some((one) => Math.abs(one.x - x) < one.half + half - 6 && Math.abs(one.y - y) < size + 3) && taken.push({ x, y, half });
  return { names, nameRoom, dialRadius, hatch: `${id}-hatch`, isFree, isStacked, w, small, size, left, right, top, bottom, high, thick, middle, now, isNew, x: (when) => mix(left, right, (when - begin) / (end - begin || 1)) };
}

// In phases, the labels of messages lie between the lanes. On a phone, that takes more height.
export const getMinHeight = ({ lanes, titles }, w) => (titles.length && w < 640 ? titleHeight + 56 * lanes.length : 0);

export function places(picture, now, view) {
  const { left, right, middle, thick, isStacked, x } = arrange(picture, now, view);
  return new Map(picture.lanes.map((name, lane) => [name, {
    at: [isStacked ? 36 : left / 2, middle(lane)], reach: [isStacked ? 30 : left / 2 - 8, thick / 2],
    outbox: [x(now), middle(lane)], inbox: [right, middle(lane)],
  }]));
}

const inkOf = (look, fallback) => ({ wrong: color.wrong, right: color.right, faint: color.line })[look] ?? fallback;

// The first of several wordings, separated by "|", that fits.
const fitting = (words, room, size) => words.split("|").find((one) => widthOf(one, size) <= room);

function bar(scene, { lane, from, to, text: words, hue: owner, look, until, lost, overlaps }, lanes) {
  const { x, now, thick, size } = scene;
  const isLost = now >= lost - soon;
  const [left, y, ink] = [x(from), scene.middle(lane), isLost ? color.wrong : inkOf(look, look === "paused" && !owner ? color.soft : hue(owner))];
  const wide = Math.max(3, x(Math.min(to, now)) - left);
  const isFilled = look === "filled" && !isLost;
  const label = fitting(words, wide - 10, size);
  const beside = to > now + soon && fitting(words, scene.w - left - wide - 8, size);
  const looks = { size, fill: isFilled && label ? color.stage : isLost ? color.wrong : look === "wrong" ? color.wrong : color.ink, struck: isLost, halo: !label || look === "paused" };
  return [
    sayingAt(from, words && `${lanes[lane]}: ${words.split("|")[0]}${isLost ? ", lost" : ""}${overlaps ? `, ${overlaps}` : ""}`,
      until > now && box(left, y - thick / 2, x(until) - left, thick, { rx: 6, fill: "none", stroke: ink, "stroke-opacity": 0.6, "stroke-dasharray": "2 5", "stroke-width": 1.6 }),
      box(left, y - thick / 2, wide, thick, { rx: Math.min(6, wide / 2), fill: color.stage }),
      box(left, y - thick / 2, wide, thick, {
        rx: Math.min(6, wide / 2), fill: look === "paused" ? `url(#${scene.hatch})` : ink, "fill-opacity": isFilled || look === "paused" ? 0.9 : look === "believed" || isLost ? 0.12 : 0.3,
        stroke: ink, "stroke-width": 1.6, ...((look === "believed" || isLost) && dashed),
      })),
    label ? text(left + (wide - widthOf(label, size) > 18 ? 10 : 5), y, label, looks) : beside && text(left + wide + 6, y, beside, looks)];
}

function arrow(scene, message, { bars, marks, lanes, titles }) {
  const { from, to, leaves, arrives, text: wordings, look, known, hue: owner, labelAt } = message;
  const { x, now, thick, size } = scene;
  const isTight = titles.length > 0 && (x(1) - x(0) < 70 || scene.high < 50); // The headings have to do then.
  const words = isTight ? "" : wordings.split("|").at(scene.small ? -1 : 0);
  const [down, gone] = [Math.sign(to - from), known === undefined ? part(now + soon, leaves, arrives) : 1];
  const clearance = (lane, when) => {
    if (bars.some((other) => other.lane === lane && other.from <= when + soon && when <= other.to + soon)) return thick / 2;
    const named = marks.find((other) => other.lane === lane && other.name && other.at === when);
    if (named?.dial !== undefined) return scene.dialRadius + 2;
    return named ? size * 0.9 : 2;
  };
  const start = [x(leaves), scene.middle(from) + down * clearance(from, leaves)];
  const end = [x(arrives), scene.middle(to) - down * clearance(to, arrives)];
  const at = (share) => start.map((one, axis) => mix(one, end[axis], share));
  const isNow = gone < 1 || scene.isNew(known ?? arrives);
  const restingInk = owner === undefined ? color.line : hue(owner);
  const ink = gone === 1 && look === "wrong" ? color.wrong : isNow ? color.lit : restingInk;
  const reached = Math.min(gone, look === "lost" ? 0.6 : 1);
  const half = widthOf(words, size) / 2 + 8;
  const pastLane = clamp((scene.high / 2 - clearance(from, leaves)) / (Math.abs(end[1] - start[1]) || 1), 0.1, 0.5);
  const [tx, ty] = at(Math.min(look === "lost" ? 0.2 : reached, labelAt ?? pastLane));
  const said = `${lanes[from]} to ${lanes[to]}: ${wordings.split("|")[0]}`;
  return [
    sayingAt(leaves, wordings && `${said}${gone >= 0.6 && look === "lost" ? ", lost" : ""}`,
      line(start, at(reached), ink, ink === color.line ? 1.5 : 2.4), gone >= 0.6 && look === "lost" ? cross(at(reached)) : tip(start, at(Math.max(reached, 0.01)), ink)),
    words && scene.isFree(tx, ty, half) && (ink === color.line
      ? text(tx, ty, words, { size: size - 1, fill: color.ink, anchor: "middle", halo: true })
      : pill([clamp(tx, half, scene.w - half), ty], words, ink, size - 1.5))];
}

function mark(scene, shown, { lanes, arrows }) {
  const { lane, at, text: words, look, hue: owner, known = at } = shown;
  const { size, small } = scene;
  if (shown.dial !== undefined) return drawDial(scene, shown, inkOf(look, hue(owner)), lanes[lane]);

  // A name has the width of a phase.
  const name = fitting(shown.name, (scene.x(1) - scene.x(0)) * 0.8 - size, size) ?? shown.name.split("|").at(-1);
  const [x, y] = [scene.x(at), scene.middle(lane)];
  const ink = inkOf(look, scene.isNew(known) && !name ? color.lit : hue(owner));
  const [half, wide] = [widthOf(words, size) / 2 + 4, widthOf(name, size) / 2 + 12];
  const [middle, away] = [clamp(x, half, scene.w - half), Math.max(scene.thick / 2, name ? size * 0.9 : 0) + size * 0.7];
  const isNear = (end, other, when) => end === lane && other > lane && Math.abs(scene.x(when) - middle) < half;
  const hasArrowBelow = !scene.isStacked && arrows.some((one) => isNear(one.from, one.to, one.leaves) || isNear(one.to, one.from, one.arrives));
  const place = words && (hasArrowBelow ? [y - away, y + away] : [y + away, y - away]).find((one) => scene.isFree(middle, one, half));
  return sayingAt(at, (name || words) && `${lanes[lane]}: ${[shown.name.split("|")[0], words].filter(Boolean).join(", ")}`,
    name ? pill([clamp(x, wide, scene.w - wide), y], name, look === "faint" ? color.soft : ink, size) : ["circle", { cx: x, cy: y, r: small ? 4.5 : 6, fill: ink, stroke: color.stage, "stroke-width": 1.5 }],
    place && text(middle, place, words,
      { size, fill: look === "wrong" || look === "right" ? ink : color.ink, anchor: "middle", bold: look === "wrong", halo: true }));
}

// A stretch of time in which something is wrong.
function zone(scene, { from, to, first, last, text: words }) {
  const { x, now, thick, size } = scene;
  const [left, top, wide] = [x(from), scene.middle(first) - thick / 2 - 6, x(Math.min(to, now)) - x(from)];
  const half = widthOf(words, size) / 2 + 4;
  const place = [clamp(left + wide / 2, half, scene.w - half), first === last ? top - size * 0.6 : scene.middle(first) + scene.high / 2];
  scene.isFree(...place, half);
  return [box(left - 3, top, wide + 6, scene.middle(last) + thick / 2 + 6 - top, { rx: 8, fill: color.wrong, "fill-opacity": 0.12, stroke: color.wrong, ...dashed }),
    sayingAt(from, words, text(...place, words, { size, fill: color.wrong, anchor: "middle", bold: true, halo: true }))];
}

// Two events without a path from one to the other.
function gap(scene, { from, to, leaves, arrives, text: words }) {
  const [start, end] = [[scene.x(leaves), scene.middle(from)], [scene.x(arrives), scene.middle(to)]];
  const [x, y] = start.map((one, axis) => mix(one, end[axis], 0.5));
  return sayingAt(Math.max(leaves, arrives), words, line(start, end, color.wrong, 2.4, dashed), cross([x, y]), text(x + 14, y, words, { size: scene.size, fill: color.wrong, bold: true, halo: true }));
}

function axis({ x, bottom, size, w }, ticks) {
  let free = -Infinity;
  return ticks.map(({ at, text: words }) => {
    const half = widthOf(words, size - 1.5) / 2;
    const middle = clamp(x(at), half + 4, w - half - 4);
    return middle - half > free && (free = middle + half + 8) && text(middle, bottom + 12, words, { size: size - 1.5, fill: color.soft, anchor: "middle" });
  });
}

export function draw(picture, now, view) {
  const scene = arrange(picture, now, view);
  const { left, right, middle, thick, size, small, top, bottom } = scene;
  const lanes = picture.lanes.map((name) => name.split("|")[0]);
  const lineOf = (lane) => (picture.ramps.some((one) => one.lane === lane) ? getBaseline(scene, lane) : middle(lane));
  const hasBegun = (when) => when <= now + soon;
  const bars = picture.bars.filter((one) => hasBegun(one.from)).map((one) => bar(scene, one, lanes));
  const zones = picture.zones.filter((one) => hasBegun(one.from) && now >= (one.known ?? -Infinity) - soon).map((one) => zone(scene, one));
  const marks = picture.marks.filter((one) => hasBegun(one.known ?? one.at)).toReversed().map((one) => mark(scene, one, { ...picture, lanes })).toReversed();
  const arrows = picture.arrows.filter((one) => one.look !== "none" && (one.known === undefined ? one.leaves < now - soon || hasBegun(one.arrives) : hasBegun(one.known)))
    .toReversed().map((one) => arrow(scene, one, { ...picture, lanes })).toReversed();
  return [
    ["defs", {}, ["pattern", { id: scene.hatch, width: 8, height: 8, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" }, line([0, 0], [0, 8], color.line, 6)]],
    ["g", {}, drawPhases(scene, picture.titles)],
    ["g", {}, lanes.map((_, lane) => line([left, lineOf(lane)], [right, lineOf(lane)], color.rule, 1.2))],
    ["g", {}, picture.ramps.filter((one) => one.from < now - soon || hasBegun(one.to)).map((one) => drawRamp(scene, one, lanes[one.lane]))],
    !picture.titles.length && now > picture.begin && now < picture.end
      && line([scene.x(now), top], [scene.x(now), bottom - top], color.lit, 1.2, { opacity: 0.5 }),
    ["g", {}, zones.map(([area]) => area)], ["g", {}, bars.map(([shape]) => shape)], ["g", {}, arrows.map(([shaft]) => shaft)],
    ["g", {}, picture.arrows.filter((one) => one.look === "none" && now >= picture.end - soon).map((one) => gap(scene, one))],
    ["g", {}, scene.names.map((name, lane) => ["g", { "data-node": name }, scene.isStacked
      ? text(left, middle(lane) - thick / 2 - 7, name, { size: 11.5, fill: color.soft, halo: true })
      : wrap(name, scene.nameRoom, size).map((words, index, { length }) => text(small ? 8 : 24, middle(lane) + (index - (length - 1) / 2) * 17, words, { size }))])],
    ["g", {}, bars.map(([, label]) => label)], ["g", {}, arrows.map(([, label]) => label)],
    ["g", {}, marks],
    ["g", {}, zones.map(([, label]) => label)], ["g", {}, axis(scene, picture.ticks.filter((tick) => hasBegun(tick.at)))],
  ];
}

export const seconds = ({ begin, end }, since, until) => clamp((8 * (until - since)) / (end - begin), 0.9, 3.4);
