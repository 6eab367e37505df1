// @ts-check
// Two kinds of request that share a pool of threads, above the whole outage. PoolScene.cs supplies the data.
import { box, clamp, color, hue, mix, part, saying } from "./paint.js";
import {
  arrow, arrowhead, badge, curve, disc, findFitting, fitSize, label, polar, segment, tapAreas, tile, tint,
} from "./shapes.js";

/**
 * @typedef {{ look: string, from: number, to: number }} Stay
 * @typedef {{ service: string, threads: number, outage: number, samples: number[][], sampleInterval: number,
 *   target: import("./shapes.js").Target, stays: Stay[], transitions: string[], demands: string[], stall: number[],
 *   begin: number, end: number }} Picture
 * @typedef {ReturnType<typeof createScene>} Scene
 */

/** @type {Record<string, string>} */
const phaseInks = { closed: color.right, open: color.lit, "half-open": hue(1) };
/** @type {Record<string, number>} How far the breaker's switch is turned. */
const switchTurns = { closed: 0, open: 0.11, "half-open": 0.04 };
const maxCells = 200;

/** @param {Picture} _picture @param {number} width */
export const getMinHeight = (_picture, width) => (width < 640 ? 330 : 290);

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
function createScene(picture, now, { w, h }) {
  const { samples, sampleInterval, begin, stays, outage } = picture;
  const [hung, working, waiting] = samples[clamp(Math.round((now - begin) / sampleInterval), 0, samples.length - 1)];
  const isSmall = w < 640;
  const margin = isSmall ? 6 : 20;
  const stripTop = h - (isSmall ? 68 : 80);
  const height = stripTop - (isSmall ? 84 : 12);
  const boxWidth = isSmall ? 68 : 116;
  return {
    ...picture, now, w, h, hung, working, waiting, isSmall, margin, stripTop, height, boxWidth,
    phase: stays.findLast(({ from }) => from <= Math.max(0, now))?.look ?? "closed",
    isHanging: now > 0 && now <= outage,
    size: isSmall ? 11.5 : 14,
    boxHeight: isSmall ? 44 : 64,
    rows: [0.25 * height + 2, 0.75 * height],
    appLeft: isSmall ? 0.3 * w : 0.26 * w,
    appRight: isSmall ? 0.62 * w : 0.52 * w,
  };
}

/** Calls on their way. @param {number} from @param {number} to @param {number} y @param {string} ink */
const drawFlow = (from, to, y, ink, /** @type {Scene} */ { now, isSmall }) => [
  segment([from, y], [to, y], color.rule, isSmall ? 9 : 12, { "stroke-linecap": "round" }),
  segment([from, y], [to, y], ink, isSmall ? 5 : 7,
    { "stroke-linecap": "round", "stroke-dasharray": "0 16", "stroke-dashoffset": (-12 * now) % 16 }),
];

/** @param {Scene} scene @param {boolean} callsService */
function describeRequests({ waiting, phase, isHanging }, callsService) {
  if (waiting > 0) {
    return { state: "stalled", ink: color.wrong };
  }

  if (callsService && phase !== "closed") {
    return { state: "fails fast", ink: color.lit };
  }

  return callsService && isHanging ? { state: "slow", ink: color.lit } : { state: "works", ink: color.right };
}

/** Product pages or Checkout, and their way to the app. @param {Scene} scene @param {number} row */
function drawSource(scene, row) {
  const { service, isSmall, margin, size, boxWidth, boxHeight, appLeft } = scene;
  const name = row ? "Checkout" : findFitting(["Product page", "Product"], boxWidth - 8, size);
  const note = row ? "never calls it" : `calls ${service}`;
  const ownInk = hue(2 * row);
  const { state, ink } = describeRequests(scene, row === 0);
  const [x, y] = [margin + boxWidth / 2, scene.rows[row]];
  const left = margin + boxWidth + 6;
  const pitch = isSmall ? 6.4 : 10;

  // The two kinds of request arrive at the same rate, so each is half of the queue.
  const waiting = row ? Math.floor(scene.waiting / 2) : Math.ceil(scene.waiting / 2);
  const dots = Math.min(waiting, 3 * Math.floor((appLeft - left) / pitch));
  const border = scene.waiting ? color.wrong : ownInk;
  return saying(`${name}: ${state}`,
    scene.waiting === 0 && drawFlow(left, appLeft - 8, y, ownInk, scene),
    Array.from({ length: dots }, (_, index) => disc(
      [appLeft - pitch * (Math.floor(index / 3) + 0.8), y + pitch * (index % 3 - 1)], 0.4 * pitch, { fill: ownInk })),
    waiting > 0 && label([(left + appLeft) / 2 - 2, y + 3 * pitch], isSmall ? waiting : `${waiting} waiting`,
      { size: size - 1, fill: color.wrong }),
    tile([x, y], boxWidth, boxHeight, { fill: tint(border, 0.16), stroke: border }),
    label([x, y - (isSmall ? 9 : 18)], name, { size, bold: true }),
    !isSmall && label([x, y], note, { size: fitSize(note, boxWidth - 8, 12), fill: color.soft }),
    label([x, y + (isSmall ? 9 : 18)], state, { size, fill: ink, bold: true }));
}

/** @param {Scene} scene */
function drawThreads({ threads, samples, service, hung, working, waiting, isSmall, size, height, appLeft, appRight }) {
  const count = Math.min(maxCells, threads || Math.max(...samples.map(([stuck, busy]) => stuck + busy)));
  const width = appRight - appLeft;
  const x = appLeft + width / 2;
  const [gridWidth, gridHeight] = [width - (isSmall ? 10 : 24), height - (isSmall ? 52 : 72)];
  const columns = Math.ceil(Math.sqrt(1.6 * count));
  const rows = Math.ceil(count / columns);
  const cell = Math.min(34, gridWidth / columns, gridHeight / rows);
  const fills = [...Array(hung).fill(color.wrong), ...Array(working).fill(hue(0))];
  const capacity = threads ? `${threads} thread${threads === 1 ? "" : "s"}` : "no thread limit";
  const healthyUse = threads ? `${threads - working} free` : `${working} busy`;
  const use = hung ? [`${hung} stuck on ${service}`, `${hung} stuck`] : [healthyUse];
  return saying(`Your app has ${capacity}: ${use[0]}`,
    box(appLeft, 4, width, height - 6, { rx: 12, fill: "#ffffff08", stroke: waiting ? color.wrong : color.line }),
    label([x, isSmall ? 18 : 23], findFitting([`Your app: ${capacity}`, capacity], width - 6, size),
      { size, bold: true }),
    Array.from({ length: count }, (_, index) => tile(
      [x + cell * (index % columns + 0.5 - columns / 2),
        height / 2 + 1 + cell * (Math.floor(index / columns) + 0.5 - rows / 2)],
      0.86 * cell, 0.86 * cell, { rx: cell / 5, fill: fills[index] ?? color.plate })),
    label([x, height - (isSmall ? 15 : 20)], findFitting(use, width - 6, size - 0.5),
      { size: size - 0.5, fill: hung ? color.wrong : color.soft }));
}

/** @param {Scene} scene */
const placeService = ({ w, margin, boxWidth, boxHeight, rows }) =>
  ({ center: [w - margin - boxWidth / 2, rows[0]], width: boxWidth, height: boxHeight });

/** The calls to the service, through the breaker's switch if there is one. @param {Scene} scene */
function drawCalls(scene) {
  const { service, stays, phase, isHanging, isSmall, size, appRight } = scene;
  const { center: [x, y], width, height } = placeService(scene);
  const [left, right] = [appRight + 8, x - width / 2 - 8];
  const middle = (left + right) / 2;
  const hinge = [middle - (isSmall ? 11 : 24), y];
  const contact = [2 * middle - hinge[0], y];
  const ink = phaseInks[phase];
  const captions = { closed: [], open: ["Breaker: calls fail fast"], "half-open": ["Breaker: one trial call"] }[phase];
  const border = isHanging ? color.wrong : hue(1);
  const state = isHanging ? "hangs" : "healthy";
  return [
    phase === "closed"
      ? drawFlow(left, right, y, isHanging ? color.wrong : hue(0), scene)
      : [drawFlow(left, hinge[0], y, hue(0), scene), drawFlow(contact[0], right, y, "none", scene)],
    phase === "half-open" && disc([(contact[0] + right) / 2, y], isSmall ? 4 : 6, { fill: ink }),
    stays.length > 0 && saying(`The breaker is ${phase}`,
      tile([middle, y], contact[0] - hinge[0], 14, { rx: 0, fill: color.stage }),
      segment(hinge, polar(hinge, contact[0] - hinge[0], 0.25 - switchTurns[phase]), ink, isSmall ? 3 : 4.5),
      [hinge, contact].map((end) => disc(end, isSmall ? 3.5 : 5.5, { fill: color.stage, stroke: ink })),
      label([middle, y + 1.6 * size], findFitting(captions ?? [], right - left, size - 0.5) || "Breaker",
        { size: size - 0.5, fill: ink, bold: true })),
    saying(`${service}: ${state}`,
      tile([x, y], width, height, { fill: tint(border, 0.16), stroke: border }),
      label([x, y - 0.8 * size], service, { size: fitSize(service, width - 6, size + 1), bold: true }),
      label([x, y + 0.8 * size], state, { size, fill: isHanging ? color.wrong : color.right, bold: true })),
  ];
}

/** The room for the breaker's states, or for the sum that explains a full pool. @param {Scene} scene */
const placeInset = ({ w, isSmall, margin, height, appRight }) => (isSmall
  ? { left: margin, right: w - margin, y: height + 34 }
  : { left: appRight + 20, right: w - margin, y: 0.72 * height });

/** @param {Scene} scene */
function drawStates(scene) {
  const { phase, transitions, isSmall } = scene;
  const { left, right, y } = placeInset(scene);
  const [width, height] = [76, isSmall ? 24 : 30];
  const [closed, open, halfOpen] = [left + width / 2, (left + right) / 2, right - width / 2];
  const style = { size: isSmall ? 11 : 12, fill: color.soft };
  const drawTransition = (/** @type {number} */ from, /** @type {number} */ to, /** @type {number} */ shift) => {
    const trim = Math.sign(to - from) * (width / 2 + 2);
    return arrow([from + trim, y + shift], [to - trim, y + shift], color.soft, 1, 1.4);
  };
  const bottom = y + height / 2 + 24;
  return [
    drawTransition(closed, open, 0),
    label([(closed + open) / 2, y - height / 2 - 6], transitions[0], style),
    drawTransition(open, halfOpen, -5),
    label([(open + halfOpen) / 2, y - height / 2 - 6], transitions[1], style),
    drawTransition(halfOpen, open, 5),
    label([(open + halfOpen) / 2, y + height / 2 + 7], "trial fails", style),
    curve(`M${halfOpen} ${y + height / 2}V${bottom}H${closed}V${y + height / 2 + 8}`, color.soft, 1.4),
    arrowhead([closed, bottom], [closed, y + height / 2 + 1], color.soft),
    label([(closed + open) / 2, bottom - 10], "trial works", style),
    Object.entries(phaseInks).map(([name, ink], index) => {
      const center = [[closed, open, halfOpen][index], y];
      return [
        tile(center, width, height, { rx: height / 2, fill: name === phase ? ink : color.stage, stroke: ink }),
        label(center, name[0].toUpperCase() + name.slice(1),
          { size: 12.5, fill: name === phase ? color.stage : ink, bold: true }),
      ];
    }),
  ];
}

/** @param {Scene} scene */
function drawDemand(scene) {
  const { demands, isHanging, waiting, size } = scene;
  const { left, right, y } = placeInset(scene);
  const sum = demands[Number(isHanging)];
  const note = isHanging ? "Each call holds one until it times out." : "Checkout needs just as many.";
  return saying(sum,
    label([(left + right) / 2, y - 6], sum,
      { size: fitSize(sum, right - left, size + 4), fill: waiting ? color.wrong : color.ink, bold: true }),
    label([(left + right) / 2, y + 17], note, { size: fitSize(note, right - left, size), fill: color.soft }));
}

/** The whole outage, with a line at the time that's shown. @param {Scene} scene */
function drawTimeline({ service, outage, stays, stall, begin, end, now, w, h, isSmall, margin, stripTop }) {
  const [start, pitch, size] = isSmall ? [margin + 58, 16, 11] : [margin + 72, 20, 12.5];
  const getX = (/** @type {number} */ time) => mix(start, w - margin, part(time, begin, end));
  const lanes = [
    { name: service, spans: outage ? [{ from: 0, to: outage, look: "hangs" }] : [] },
    { name: "Breaker", spans: stays.filter(({ look }) => look !== "closed"), isAbsent: stays.length === 0 },
    { name: "Checkout", spans: stall.length ? [{ from: stall[0], to: stall[1], look: "stalled" }] : [] },
  ];
  const step = [10, 20, 50, 100, 200].find((time) => getX(time) - getX(0) > 56) ?? 500;
  const ticks = Array.from({ length: Math.ceil(end / step) }, (_, index) => index * step);
  const nowX = Math.min(getX(now), w - margin - 16);
  return [
    lanes.map(({ name, spans, isAbsent }, row) => {
      const top = stripTop + pitch * row;
      const y = top + pitch / 2 - 1.5;
      return [
        label([margin, y], name, { size: fitSize(name, start - margin - 3, size), fill: color.soft, anchor: "start" }),
        box(start, top, w - margin - start, pitch - 3,
          { rx: 4, fill: isAbsent ? color.plate : tint(color.right, 0.26) }),
        isAbsent && label([start + 5, y], "none", { size, fill: color.soft, anchor: "start" }),
        spans.map(({ from, to, look }) => [
          box(getX(from), top, Math.max(2, getX(to) - getX(from)), pitch - 3,
            { rx: 3, fill: phaseInks[look] ?? color.wrong }),
          label([getX(from) + 5, y], findFitting([look], getX(to) - getX(from) - 8, size),
            { size, fill: color.stage, anchor: "start", bold: true }),
        ]),
      ];
    }),
    ticks.filter((time) => Math.abs(getX(time) - nowX) > 40 && getX(time) < w - 20)
      .map((time) => label([getX(time), h - 10], `${time} s`, { size, fill: color.soft })),
    segment([getX(now), stripTop - 3], [getX(now), h - 16], color.ink, 2),
    badge([nowX, h - 10], `${Math.max(0, Math.round(now))} s`, color.ink, 11),
  ];
}

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
export function draw(picture, now, view) {
  const scene = createScene(picture, now, view);
  return [
    drawSource(scene, 0),
    drawSource(scene, 1),
    drawThreads(scene),
    ["g", {}, drawCalls(scene)],
    ["g", {}, picture.stays.length > 0 ? drawStates(scene) : drawDemand(scene)],
    ["g", {}, drawTimeline(scene)],
    tapAreas(view, [{ key: "service", target: picture.target, ...placeService(scene) }]),
  ];
}

/** @param {Picture} _picture @param {number} since @param {number} until */
export const seconds = (_picture, since, until) => clamp(0.35 * (until - since), 1, 3);
