// Load over time: what arrives against what can be handled, and what comes of it. Where more arrives than fits, the gap
// is red. Panels stand below each other and share their time.
import { box, clamp, color, dashed, figure, hue, line, mix, saying, text, widthOf } from "./paint.js";

const looks = {
  demand: { ink: color.lit, width: 3 },
  capacity: { ink: color.ink, width: 2 },
  amount: { ink: hue(0), width: 2.5, area: 0.25 },
  limit: { ink: color.soft, width: 1.6 },
};

const inkOf = (curve) => (curve.hue === undefined ? looks[curve.kind].ink : hue(curve.hue));

// A result stands still, so it has time for the decimals that its formula shows.
const precise = (value) => value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 2 : Number(value < 100) });

// A point is [time, value]. The value holds until the next point, or the line slopes there.
function valueAt({ points, isSloped }, when) {
  const next = points.findIndex(([at]) => at > when + 1e-9);
  const [from, to] = [points.at(next < 0 ? -1 : Math.max(0, next - 1)), points[next]];
  return isSloped && next > 0 ? mix(from[1], to[1], (when - from[0]) / (to[0] - from[0])) : from[1];
}

// The numbers move along with the marker, and keep out of each other's way.
function readings({ x, now, drawnUntil, w, left, small, size, format }, curves, y, [top, base]) {
  const limit = curves.find((curve) => curve.kind === "limit");
  const read = curves.map((curve) => ({ ...curve, value: valueAt(curve, now) })).sort((one, other) => other.value - one.value);
  const isInside = small || x(now) < x(drawnUntil) - 1;
  const room = size + (small ? 4 : 9);
  const heights = read.reduce((all, { value }) => [...all, Math.max(y(value) - (isInside ? 10 : 0), (all.at(-1) ?? top - room + 4) + room)], [])
    .map((height, index) => Math.min(height, base - (isInside ? 10 : 4) - (read.length - 1 - index) * room));
  return read.map(({ kind, name, value }, index) => {
    const isOver = kind === "amount" && limit && value > valueAt(limit, now);
    const [ink, words] = [isOver ? color.wrong : inkOf(read[index]), `${format(value)} ${name}`];
    const isLeft = x(now) + 16 + widthOf(words, size) > w;
    if (kind === "limit" && isLeft) return saying(words, text(left, y(value) - 10, words, { size, fill: color.ink, halo: true }));
    return saying(words, kind !== "limit" && ["circle", { cx: x(now), cy: y(value), r: 5, fill: ink, stroke: color.stage, "stroke-width": 2 }],
      isInside && box(x(now) + (isLeft ? -11 - widthOf(words, size) : 9), heights[index] - size * 0.55, widthOf(words, size) + 5, size * 1.1, { rx: 4, fill: color.stage, "fill-opacity": 0.75 }),
      text(x(now) + (isLeft ? -9 : 12), heights[index], words, { size, fill: ink, anchor: isLeft ? "end" : "start", bold: kind !== "limit", halo: true }));
  });
}

function panel(scene, { title, curves }, [top, base], id) {
  const { x, drawnUntil, begin, end, left, right } = scene;
  const most = Math.max(...curves.flatMap((curve) => curve.points.map(([, value]) => value))) * 1.25 || 1;
  const y = (value) => mix(base, top, value / most);
  const path = (curve, until = drawnUntil) => `M${left} ${y(valueAt(curve, begin))}${[...curve.points.filter(([at]) => at > begin && at <= until), [until, valueAt(curve, until)]]
    .map(([at, value]) => (curve.isSloped ? `L${x(at)} ${y(value)}` : `H${x(at)}V${y(value)}`)).join("")}`;
  const [load, room] = [["demand", "amount"], ["capacity", "limit"]].map((kinds) => curves.find((curve) => kinds.includes(curve.kind)));
  return ["g", {},
    line([left, base], [right, base], color.rule, 1.2),
    text(left, top - 12, title, { size: scene.size - 2, fill: color.soft }),
    curves.map((curve) => {
      const { width, area } = looks[curve.kind];
      const ink = inkOf(curve);
      return [area && ["path", { d: `${path(curve)}V${base}H${left}Z`, fill: ink, "fill-opacity": area }],
        ["path", { d: path(curve, curve.kind === "limit" ? end : drawnUntil), fill: "none", stroke: ink, "stroke-width": width, "stroke-linejoin": "round", ...(curve.kind === "limit" && dashed) }]];
    }),
    load && room && [["clipPath", { id }, ["path", { d: `${path(load)}V${base}H${left}Z` }]],
      ["path", { d: `${path(room)}V${top}H${left}Z`, "clip-path": `url(#${id})`, fill: color.wrong, "fill-opacity": 0.45 }]],
    x(scene.now) < x(drawnUntil) - 1 && line([x(scene.now), top], [x(scene.now), base], color.line, 1),
    readings(scene, curves, y, [top, base])];
}

function axis({ x, begin, end, left, right, size }, unit, y) {
  const rough = ((end - begin) * 64) / (right - left);
  const step = [1, 2, 5, 10].map((one) => one * 10 ** Math.floor(Math.log10(rough))).find((one) => one >= rough);
  const first = Math.ceil(begin / step);
  return Array.from({ length: Math.floor(end / step + 1e-9) - first + 1 }, (_, index) => (first + index) * step).map((when, index, { length }) =>
    text(x(when) - (index ? 0 : 3), y, `${when.toLocaleString("en-US")}${index ? "" : ` ${unit}`}`, { size: size - 2, fill: color.soft, anchor: index ? (index + 1 < length || x(when) < right - 12 ? "middle" : "end") : "start" }));
}

export function draw({ begin, end, unit, panels, phases }, now, { w, h, small, id, isResult }) {
  const margin = isResult && now < mix(begin, end, 0.999) ? 48 : 230;
  const [left, right, size] = [small ? 14 : 48, w - (small ? 14 : margin), small ? 13 : 16];
  const roof = 2;
  const [top, bottom, gap] = [roof + (phases.length ? 46 : 24), h - 26, 32];
  const x = (when) => mix(left, right, (when - begin) / (end - begin));
  // A result shows the whole run, with the readings of one moment.
  const drawnUntil = isResult ? end : clamp(now, begin, end);
  const scene = { x, now: clamp(now, begin, end), drawnUntil, begin, end, left, right, w, small, size, format: isResult ? precise : figure };
  const shares = panels.map((_, index) => (index ? 1 : 1.5));
  const each = (bottom - top - gap * (panels.length - 1)) / shares.reduce((sum, one) => sum + one, 0);
  const above = (index) => top + shares.slice(0, index).reduce((sum, one) => sum + one * each + gap, 0);
  return [
    ["g", {}, phases.filter((phase) => phase.from < drawnUntil).map(({ from, to, text: words }, index) => {
      const wide = x(Math.min(to, drawnUntil)) - x(from);
      const label = words.split("|").find((one) => widthOf(one, size - 2.5) < wide + 4);
      return [box(x(from), roof, wide, bottom - roof, { fill: color.ink, "fill-opacity": index % 2 ? 0.03 : 0.075 }), text(x(from) + wide / 2, roof + 11, label, { size: size - 2.5, anchor: "middle" })];
    })],
    ["g", {}, panels.map((one, index) => panel(scene, one, [above(index), above(index + 1) - gap], `${id}-over${index}`))],
    ["g", {}, axis(scene, unit, h - 12)],
  ];
}

export const seconds = ({ begin, end }, since, until) => clamp((8 * (until - since)) / (end - begin), 0.9, 3.6);
