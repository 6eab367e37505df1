// @ts-check
// What stands between the clients and the server.
import { box, color, dashed, hue, saying, wrap } from "./paint.js";
import { createGrid, drawLabel, drawMarks, drawPath, drawRing } from "./requests-marks.js";
import { getCardStyle, readState } from "./requests-parts.js";

/**
 * @typedef {import("./requests.js").Scene} Scene
 * @typedef {(scene: Scene, gate: ReturnType<typeof readState>) => unknown[]} DrawGate
 */

const maxBuckets = 5;

/** @type {DrawGate} */
function drawBuckets({ phase, gateX, left, right, ceiling, top, outY, scale, size, radius, perSeat }, gate) {
  const copies = phase.gate.copies ?? 1;
  const shown = Math.min(copies, maxBuckets);
  const width = Math.min(130 * scale, 0.9 * (right - left) / shown);
  const half = 0.38 * width;
  const [rim, base] = [ceiling + 2.8 * size, top - 1.3 * size];
  const count = (/** @type {number} */ tokens) => Math.ceil(tokens / copies / perSeat);
  const grid = createGrid(count(gate.capacity), 2 * half - 4, base - rim - 4, 18 * scale);
  const tokenRadius = Math.min(radius, 0.3 * grid.pitch);
  return [
    drawPath(`M${gateX - (shown - 1) * width / 2} ${base}h${(shown - 1) * width}`, hue(2), 2.5),
    drawPath(`M${gateX - 9 * scale} ${base}V${outY - 14 * scale}m${18 * scale} 0V${base}`, hue(2), 2.5),
    Array.from({ length: shown }, (_, index) => gateX + (index - (shown - 1) / 2) * width).map((x) => [
      drawPath(`M${x - 1.2 * half} ${rim}L${x - half} ${base}H${x + half}L${x + 1.2 * half} ${rim}`, hue(2), 2.5,
        { fill: hue(2), "fill-opacity": 0.1 }),
      grid.place(count(gate.capacity), x, base - 3).map((point) => drawRing(point, 1.2 * tokenRadius, color.rule)),
      drawMarks("token", grid.place(count(gate.level), x, base - 3), tokenRadius),
    ]),
    drawLabel([gateX, ceiling + 0.6 * size], gate.text, { size: 1.2 * size, fill: gate.ink, bold: true }),
    drawLabel([gateX, ceiling + 1.9 * size], gate.note, { size, fill: hue(2) }),
  ];
}

/** @param {Scene} scene @param {number[]} hinge @param {number} length @param {number} opening */
function drawSwitch({ scale }, [x, y], length, opening = 0) {
  const ink = opening ? color.lit : color.right;
  const angle = opening * Math.PI / 4;
  return [
    box(x, y - 15 * scale, length, 30 * scale, { fill: color.stage, opacity: opening }),
    drawPath(`M${x} ${y}l${length * Math.cos(angle)} ${-length * Math.sin(angle)}`, ink, 6 * scale),
    [x, x + length].map((end) => drawRing([end, y], 6 * scale, ink)),
  ];
}

/** A heading, a bar, and a note. @param {Scene} scene @param {number} x */
function drawMeter(scene, x) {
  const { phase, top, ceiling, scale, size } = scene;
  const { text, note, level, capacity, ink } = readState(scene, phase.gate);
  const y = Math.max(ceiling + 2 * size, top - 72 * scale);
  const width = 120 * scale;
  const fill = phase.gate.opening ? color.lit : color.wrong;
  return [
    drawLabel([x, y - 1.3 * size], text, { size: 1.2 * size, fill: ink, bold: true }),
    capacity > 0 && box(x - width / 2, y - 3, width, 6, { rx: 3, fill: color.rule }),
    capacity > 0 && box(x - width / 2, y - 3, width * level / capacity, 6, { rx: 3, fill }),
    drawLabel([x, y + 1.1 * size], note, { size, fill: color.soft }),
  ];
}

/** @type {DrawGate} */
const drawBreaker = (scene) => [
  drawMeter(scene, scene.gateX + 20 * scene.scale),
  drawSwitch(scene, [scene.gateX + 12 * scene.scale, scene.outY], 56 * scene.scale, scene.phase.gate.opening),
];

/** @param {Scene} scene @param {number} half Half of the width. */
const drawFrame = ({ picture, gateX, top, bottom, size }, half) => [
  box(gateX - half, top, 2 * half, bottom - top, getCardStyle(color.line)),
  drawLabel([gateX, bottom + 0.9 * size], picture.gate.name, { size, fill: color.soft }),
];

/** The gate's heading, above any requests that wait. @type {DrawGate} */
function drawQueue(scene, gate) {
  const { phase, gateX, top, ceiling, scale, size, radius, perDot } = scene;
  const queue = phase.branch && readState(scene, phase.branch);
  const base = top - 1.3 * size;
  const width = 220 * scale;
  const grid = createGrid(Math.ceil(scene.peakBranch / perDot), width - 8, base - ceiling - 3 * size - 6, 15 * scale);
  const count = Math.ceil((queue?.level ?? 0) / perDot);
  const y = base - (count && grid.getHeight(count) + 6);
  const note = queue?.text ?? gate.note;
  return [
    count > 0 && box(gateX - width / 2, y, width, base - y, { ...getCardStyle(color.line), ...dashed }),
    drawMarks("call", grid.place(count, gateX, base - 3), Math.min(radius, 0.36 * grid.pitch)),
    saying(queue?.text ?? "", drawLabel([gateX, y - 0.8 * size], note, { size, fill: hue(queue ? 0 : 1) })),
    drawLabel([gateX, y - (note ? 2.2 : 0.7) * size], gate.text, { size: 1.2 * size, fill: gate.ink, bold: true }),
  ];
}

/** The cached value blocks the road. When it's gone, nothing turns the requests around. @type {DrawGate} */
function drawCache(scene, gate) {
  const { gateX, outY, scale } = scene;
  const style = { ...getCardStyle(gate.ink), rx: 4, ...(gate.ink === color.wrong ? dashed : { "fill-opacity": 0.6 }) };
  const value = box(gateX + 8 * scale, outY - 17 * scale, 32 * scale, 36 * scale, style);
  return [drawFrame(scene, 50 * scale), value, drawQueue(scene, gate)];
}

/** The load balancer covers its roads, and has a mark for each failed check. @param {Scene} scene */
function drawChecks(scene) {
  const { picture, phase, gateX, left, right, ceiling, bottom, size } = scene;
  const { level, capacity, note } = readState(scene, phase.gate);
  const width = Math.min(150, 0.4 * (right - left));
  const y = (ceiling + bottom) / 2;
  const pitch = Math.min(30, (width - 8) / capacity);
  const checks = Array.from({ length: capacity }, (_, index) => [gateX + (index - (capacity - 1) / 2) * pitch, y]);
  return [
    box(gateX - width / 2, ceiling, width, bottom - ceiling, { rx: 12, fill: color.plate, stroke: color.line }),
    checks.map((center, index) => drawRing(center, 0.4 * pitch, index < level ? color.wrong : color.line)),
    drawMarks("failure", checks.slice(0, level), 0.17 * pitch),
    wrap(note ?? "", width - 12, size).map((/** @type {string} */ words, /** @type {number} */ row) =>
      drawLabel([gateX, y + (2 + 1.2 * row) * size], words, { size })),
    drawLabel([gateX, bottom + 0.9 * size], picture.gate.name, { size, fill: color.soft }),
  ];
}

/** @type {DrawGate} */
function drawBalancer(scene) {
  const { phase, w, margin, right, ceiling, top, scale, size, radius } = scene;
  const { level, text } = readState(scene, phase.branch ?? phase.gate);
  const width = w - margin - right;
  const height = Math.min(80 * scale, top - ceiling - 2 * size);
  const grid = createGrid(level, width - 10, height - 1.6 * size - 4, 30 * scale);
  const servers = grid.place(level, right + width / 2, ceiling + (height - 1.3 * size + grid.getHeight(level)) / 2);
  const half = 0.43 * grid.pitch;
  return [
    drawChecks(scene),
    box(right, ceiling, width, height, getCardStyle(color.right)),
    servers.map(([x, y]) => box(x - half, y - half, 2 * half, 2 * half, { rx: half / 3, fill: color.rule })),
    drawMarks("answer", servers, Math.min(radius, 0.7 * half)),
    drawLabel([right + width / 2, ceiling + height - 0.9 * size], text, { size, fill: color.right }),
  ];
}

/** @type {Record<string, DrawGate | undefined>} */
const gates = { bucket: drawBuckets, breaker: drawBreaker, cache: drawCache, retry: drawQueue, balancer: drawBalancer };

/** @param {Scene} scene */
export function drawGate(scene) {
  const gate = readState(scene, scene.phase.gate);
  return saying([gate.text, gate.note].filter(Boolean).join(", "), gates[scene.picture.gate.kind]?.(scene, gate));
}
