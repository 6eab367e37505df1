// Servers and clients. A cut network moves apart, a quorum is an outline, and votes fill a ring.
import { box, clamp, color, cross, dashed, ease, hue, line, mix, part, pill, saying, tappable, text, tip, widthOf, wrap } from "./paint.js";
import { drawColumnChart } from "./columns.js";
import { describe, stateAt } from "./steps.js";

export { seconds } from "./steps.js";

const weightOf = (row, index, rows) => (row.isCircle ? 2.6 : index === 0 && rows.length > 1 ? 0.85 : 1);
const total = (rows) => rows.map(weightOf).reduce((sum, one) => sum + one, 0);

function sizes({ rows, steps, tally, columnChart, intervalChart }, { w, h, small, isResult }) {
  const across = Math.max(...rows.map((row) => (row.isCircle ? 3 : row.nodes.length)));
  const most = Math.max(...rows.map((row) => (row.isCircle ? row.nodes.length : 0)));
  const chartTop = h - (isResult && (columnChart || intervalChart) ? h * (columnChart ? 0.3 : 0.25) : 0);
  const legend = chartTop - (tally ? (small ? 36 : 48) : 0) - 11;
  const floor = legend + (steps.flat().some((action) => action.members) ? -8 : 11);
  const high = floor / total(rows);
  const room = Math.min(small ? 170 : 250, (w - 12) / across);
  const r = most > 9 ? Math.min(22, h / 17) : clamp(Math.min(high / 2 - (small ? 22 : 24), room / 2 - (small ? 11 : 22)), across > 6 ? 15 : 21, most > 6 ? 35 : 46);
  return { r: small ? Math.min(r, 41) : r, room, floor, legend, chartTop, size: small ? 12.5 : 15 };
}

// Rows from top to bottom, between two sides.
function spread(rows, [left, right], { r, floor }, small, isHere = () => true) {
  const [middle, places] = [(left + right) / 2, new Map()];
  let top = 0;
  for (const [place, row] of rows.entries()) {
    const [names, high] = [row.nodes.map((node) => node.name).filter(isHere), (floor * weightOf(row, place, rows)) / total(rows)];
    const isCrowd = row.isCircle && names.length > 9;
    const below = isCrowd || (top === 0 && rows.length > 1 && !row.isCircle) ? (isCrowd ? 0 : high * 0.2) : small ? 22 : 28; // what a circle shows stands below it
    const y = top + (high - below) / 2 + 2;
    names.forEach((name, index) => {
      const turn = (index / names.length - 0.25) * 2 * Math.PI;
      const [rx, ry] = [Math.min((right - left) / 2 - r - (isCrowd ? 10 : 26), 300), (high - below) / 2 - r - 10];
      places.set(name, row.isCircle && names.length > 1
        ? [middle + rx * Math.cos(turn), y + ry * Math.sin(turn) * (names.length % 2 ? 1.06 : 1) + (names.length % 2 ? ry * 0.08 : 0)]
        : [middle + (index - (names.length - 1) / 2) * Math.min(names.length < 3 ? 360 : 250, (right - left) / names.length), y]);
    });
    top += high;
  }

  return places;
}

// Where the network is cut, each side keeps together.
function layOut({ rows }, groups, measures, { w, small }) {
  const places = spread(rows, [6, w - 6], measures, small);
  const gap = small ? 20 : 110;
  const across = groups.map((group) => Math.max(1, ...rows.map((row) => Math.min(row.isCircle ? 2 : 9, row.nodes.filter(({ name }) => group.includes(name)).length))));
  const all = across.reduce((sum, one) => sum + one, 0);
  const each = Math.min(measures.room, (w - (small ? 8 : 48) - gap * (groups.length - 1)) / all);
  let left = (w - each * all - gap * (groups.length - 1)) / 2;
  const sides = groups.map((group, index) => {
    const side = [left, left + each * across[index]];
    spread(rows, side, measures, small, (name) => group.includes(name)).forEach((place, name) => places.set(name, place));
    left = side[1] + gap;
    return side;
  });
  return { places, sides, gap };
}

function arrange(picture, now, view) {
  const [state, measures] = [stateAt(picture, now), sizes(picture, view)];
  const [before, after] = [state.earlierGroups, state.groups].map((groups) => layOut(picture, groups, measures, view));
  const shift = ease(part(state.share, 0, 0.5));
  const at = (name) => after.places.get(name).map((end, axis) => mix(before.places.get(name)[axis], end, shift));
  const sideOf = (name) => state.groups.findIndex((group) => group.includes(name));
  const isCut = (one, other) => sideOf(one) >= 0 && sideOf(other) >= 0 && sideOf(one) !== sideOf(other);
  const [{ sides, gap }, apart] = after.sides.length ? [after, before.sides.length ? 1 : shift] : [before, 1 - shift];

  // Long names, and those who ask from the first row, get a plate instead of a circle.
  const { rows } = picture;
  const isRound = (name) => rows.some((row, index) => row.nodes.some((node) => node.name === name)
    && (row.isCircle || ((index > 0 || rows.length === 1) && row.nodes.every((node) => widthOf(node.name, measures.size) < 2 * measures.r - 6))));
  const large = measures.size + (view.small ? 1 : 4);
  const roomOf = (name) => {
    const row = rows.find((one) => one.nodes.some((node) => node.name === name));
    if (!row.isCircle && sideOf(name) >= 0) {
      const [left, right] = sides[sideOf(name)];
      return (right - left) / row.nodes.filter((node) => sideOf(node.name) === sideOf(name)).length;
    }

    return row.isCircle || state.groups.length ? measures.room : Math.min(view.small ? 200 : 280, (view.w - 12) / row.nodes.length);
  };
  const linesOf = (name, words = state.nodes.get(name).text) => wrap(words, roomOf(name) - (isRound(name) ? 2 : 14), large).filter(Boolean);
  const reach = (name) => (isRound(name) ? [measures.r, measures.r] : [
    Math.min(roomOf(name) / 2 - 2, Math.max(34, widthOf(name, measures.size) / 2 + 12, ...linesOf(name).map((one) => widthOf(one, large) / 2 + 14))),
    measures.size + 3 + linesOf(name).length * large * 0.56]);
  const isCrowd = rows.some((row) => row.isCircle && row.nodes.length > 9);
  return { isCrowd, ...state, ...measures, ...view, picture, at, isCut, sideOf, sides, gap, apart, isRound, reach, roomOf, linesOf, large };
}

export function places(picture, now, view) {
  const { nodes, at, reach } = arrange(picture, now, view);
  return new Map([...nodes.keys()].map((name) => [name, { at: at(name), reach: reach(name) }]));
}

const tintOf = ({ picture }, words) => {
  const index = picture.hues?.findLastIndex((one) => new RegExp(`(^|\\W)${one.replace(/\W/g, "\\$&")}($|\\W)`).test(words)) ?? -1;
  return index < 0 ? undefined : hue(index);
};

// From the edge of one node to the edge of another, and over the heads of those between them.
function way(scene, from, to, aside = 0) {
  const [[x1, y1], [x2, y2]] = [scene.at(from), scene.at(to)];
  const far = Math.hypot(x2 - x1, y2 - y1) || 1;
  const isOver = Math.abs(y1 - y2) < 4 && [...scene.nodes.keys()].map(scene.at).some(([x, y]) => Math.abs(y - y1) < 4 && (x - x1) * (x - x2) < -1);
  const lift = isOver ? Math.min(y1 - 8, scene.r * 1.5 + far * 0.06) : 0;
  const point = (t) => [mix(x1, x2, t) + (aside * (y1 - y2)) / far, mix(y1, y2, t) + (aside * (x2 - x1)) / far - lift * 4 * t * (1 - t)];
  const isIn = (name, t) => {
    const [[x, y], [cx, cy], [rx, ry]] = [point(t), scene.at(name), scene.reach(name)];
    return scene.isRound(name) ? Math.hypot(x - cx, y - cy) < rx + 7 : Math.abs(x - cx) < rx + 4 && Math.abs(y - cy) < ry + 5;
  };
  const shares = Array.from({ length: 101 }, (_, index) => index / 100);
  const [first, last] = [shares.find((t) => !isIn(from, t)) ?? 0, shares.findLast((t) => !isIn(to, t)) ?? 1];
  return (t) => point(mix(first, last, t));
}

const path = (along, until, stroke, width, looks) => ["path", {
  d: `M${[0, 1, 2, 3, 4, 5, 6, 7, 8].map((index) => along((until * index) / 8).join(" ")).join("L")}`, fill: "none", stroke, "stroke-width": width, ...looks,
}];

function wires(scene) {
  const sent = scene.isCrowd || scene.isResult ? [] : scene.picture.steps.flat().filter((action) => action.from);
  const pairs = new Map(sent.flatMap(({ from, to }) => from.flatMap((one) => to.map((other) => [[one, other].sort().join("\n"), [one, other]]))));
  return [...pairs.values()].filter((pair) => !scene.isCut(...pair)).map((pair) => path(way(scene, ...pair), 1, color.rule, 1.5));
}

// Each side is an island, in the color of what it believes.
function islands(scene) {
  const { sides, gap, apart, floor, small, groups, earlierGroups } = scene;
  return sides.map(([left, right], index) => {
    const members = (groups.length ? groups : earlierGroups)[index];
    const fill = members.filter(scene.isRound).map((name) => tintOf(scene, scene.nodes.get(name).text)).find(Boolean) ?? color.soft;
    const ys = members.map((name) => scene.at(name)[1]);
    const [top, bottom] = [Math.max(2, Math.min(...ys) - scene.r - 26), Math.min(floor - 2, Math.max(...ys) + scene.r + 56)];
    const jags = Array.from({ length: 13 }, (_, jag) => `${right + gap / 2 + (jag % 2 ? -1 : 1) * (small ? 4 : 11)} ${mix(top + (small ? 0 : 36), bottom, jag / 12)}`);
    return ["g", { opacity: apart }, box(left, top, right - left, bottom - top, { rx: 22, fill, "fill-opacity": 0.1 }),
      index + 1 < sides.length && saying(`${members.join(", ")} can't reach the others`,
        ["path", { d: `M${jags.join("L")}`, fill: "none", stroke: color.wrong, "stroke-width": 3, "stroke-linejoin": "round" }],
        !small && text(right + gap / 2, top + 22, "no connection", { size: 13, fill: color.wrong, anchor: "middle", halo: true }))];
  });
}

// Neighbors share an outline, and a node between them stays outside. One that's in two outlines has seen both.
function outlines(scene) {
  const { nodes, r, small } = scene;
  return [...scene.outlines].filter(([, members]) => members.length).map(([name, members], index) => {
    const order = [...nodes.keys()];
    const runs = order.filter((one) => members.includes(one)).reduce((all, one) => {
      const last = all.at(-1)?.at(-1);
      const isNext = last && order.indexOf(one) === order.indexOf(last) + 1 && Math.abs(scene.at(one)[1] - scene.at(last)[1]) < 4;
      return isNext ? all.with(-1, [...all.at(-1), one]) : [...all, [one]];
    }, []);
    const [edge, stroke] = [r + (small ? 4 + 4 * index : 7 + 7 * index), tintOf(scene, name) ?? hue(index + 1)];
    const looks = { fill: stroke, "fill-opacity": 0.12, stroke, "stroke-width": 2.5 };
    const x = scene.w / 2 + (index % 2 ? 16 : -widthOf(name, scene.size) - 44);
    return saying(`${name}: ${members.join(", ")}`, runs.map((run) => {
      const [[left, top], [right]] = [scene.at(run[0]), scene.at(run.at(-1))];
      return box(left - edge, top - edge, right - left + 2 * edge, 2 * edge, { rx: edge, ...looks });
    }), box(x, scene.legend - 6, 22, 12, { rx: 6, ...looks }), text(x + 28, scene.legend, name, { size: scene.size, fill: stroke }));
  });
}

// "2 of 5" fills a ring.
function ring(scene, { text: words, isWrong }) {
  const [, has, of] = words.match(/^(\d) of (\d)\b/) ?? [];
  const around = 2 * Math.PI * (scene.r + 6);
  const arc = (stroke, length, turn) => ["circle", {
    r: scene.r + 6, fill: "none", stroke, "stroke-width": 5, "stroke-dasharray": `${length} ${around}`, transform: `rotate(${360 * turn - 90})`,
  }];
  return of && Array.from({ length: of }, (_, index) => arc(index >= has ? color.rule : isWrong ? color.wrong : scene.isResult ? color.ink : color.lit, around / of - 6, index / of));
}

function chips(scene, entries, y) {
  const size = scene.small ? 12.5 : 17;
  const rows = entries.reduce((all, entry) => {
    const wide = widthOf(entry.text, size) + size * 1.2 + 5;
    const row = all.at(-1) && all.at(-1).wide + wide <= scene.room * (scene.small ? 1 : 1.4) ? all.at(-1) : all[all.push({ wide: 0, entries: [] }) - 1];
    row.entries.push({ ...entry, x: row.wide + wide / 2 });
    row.wide += wide;
    return all;
  }, []);
  return rows.map((row, index) => row.entries.map(({ x, text: words, isWrong, isMissing }) => (isMissing
    ? text(x - row.wide / 2, y + index * size * 2, words, { size, fill: color.wrong, anchor: "middle", bold: true, struck: true })
    : pill([x - row.wide / 2, y + index * size * 2], words, isWrong ? color.wrong : tintOf(scene, words) ?? hue(4), size))));
}

// A plate has its words inside. A circle has them up to the first comma, if that fits, and the rest below it.
function words(scene, { name, text: shown, role, isUp, isWrong, entries }) {
  const { r, size, large } = scene;
  const [isRound, [rx, ry], isCrowd] = [scene.isRound(name), scene.reach(name), scene.isCrowd];
  const head = [shown, shown.split(", ")[0]].find((one) => r >= 19 && widthOf(one, large - 1.5) < 2 * r - 8) ?? "";
  const [inside, rest] = isCrowd ? [[], ""] : isRound ? [head ? [head] : [], shown.slice(head && head.length + 2)] : [scene.linesOf(name), ""];
  const aside = isUp ? role : "down";
  const isTagged = aside && (inside.length || !isRound || aside.length > 10 || widthOf(aside, size - 3) > 2 * r - 6);
  const below = ry + (isRound && (scene.outlines.size || /^\d of \d/.test(shown)) ? 8 : 0) + large * 0.8;
  const top = inside.length ? -large * 0.56 * inside.length - (isRound ? r / 12 : 1) : aside && !isTagged ? -size * 0.45 : 0;
  const fitted = (words, most, room) => Math.min(most, (most * room) / widthOf(words, most));
  const looks = { fill: isWrong ? color.wrong : color.ink, anchor: "middle", bold: true };
  return [
    text(0, top, name, { size: fitted(name, inside.length || isCrowd ? size - 2 : size, 2 * rx - 6), fill: isUp && !inside.length ? color.ink : color.soft, anchor: "middle" }),
    isTagged ? pill([0, -ry - 4], aside, !isUp ? color.wrong : role === "leader" ? color.ink : color.soft, size - 3)
      : text(0, size * 0.65, aside, { size: size - 3, fill: isUp ? color.soft : color.wrong, anchor: "middle" }),
    inside.map((each, index) => text(0, (isRound ? large * 0.45 : top + large * 1.1) + index * large * 1.12, each, {
      ...looks, size: fitted(each, isRound ? Math.max(large, r * 0.5) : large, 2 * rx - 12),
    })),
    chips(scene, entries, below + 6),
    scene.linesOf(name, rest).map((each, index) => text(0, below + index * large * 1.12, each, { ...looks, size: fitted(each, large, scene.roomOf(name) - 4), halo: true }))];
}

function node(scene, one) {
  const { name, text: shown, role, isUp } = one;
  const hasFailed = scene.isResult && shown === scene.picture.failureText;
  const isWrong = one.isWrong && !hasFailed;
  const isLit = scene.isResult ? hasFailed : scene.step > 0 && one.age !== undefined;
  const [isRound, [rx, ry], tint] = [scene.isRound(name), scene.reach(name), isUp ? tintOf(scene, shown) : undefined];
  const isLeader = isUp && role === "leader";
  const stroke = isWrong ? color.wrong : !isUp ? color.line : isLit ? color.lit : isLeader ? color.ink : tint ?? color.line;
  const shape = (looks) => box(-rx, -ry, 2 * rx, 2 * ry, { rx: isRound ? ry : 15, ...looks });
  return ["g", { key: name, "data-node": name, "data-says": describe(one), transform: `translate(${scene.at(name).join(" ")})` },
    isRound && ring(scene, one),
    shape({ fill: isUp ? color.plate : color.stage }),
    shape({
      fill: isWrong ? color.wrong : tint ?? "none", "fill-opacity": isWrong ? 0.16 : scene.isCrowd ? 0.55 : 0.32,
      stroke, "stroke-width": isWrong || isLit || isLeader ? 3 : 1.8, ...(!isUp && dashed),
    }),
    words(scene, { ...one, isWrong })];
}

// How far a message gets: a cut stops it at the gap.
function reachOf(scene, { from, to, isLost }, along) {
  if (!scene.isCut(from, to)) {
    return isLost ? 0.55 : 1;
  }

  const [left, right] = scene.sides[scene.sideOf(from)];
  return Array.from({ length: 50 }, (_, index) => index / 50).find((t) => along(t)[0] < left - scene.gap / 2 || along(t)[0] > right + scene.gap / 2) ?? 0.55;
}

// A message flies as a label. Its arrow stays until the next step, so that a still picture shows it.
function messages(scene) {
  const { messages: all, size, small } = scene;
  const isFew = new Set(all.map(({ from, to }) => [from, to].sort().join("\n"))).size <= (small ? 2 : 4);
  return all.map(({ from, to, text: words, isLost, gone, start }, index) => {
    const isSame = (other) => (other.from === from && other.to === to) || (other.from === to && other.to === from);
    const along = way(scene, from, to, all.some((other) => other.from === to && other.to === from) ? 5 : 0);
    const end = reachOf(scene, { from, to, isLost }, along);
    const [stops, reached] = [end < 1, Math.min(ease(gone), end)];
    const isLatest = !all.slice(index + 1).some(isSame);
    const [x, y] = along(end).map((one, axis) => Math.abs(one - along(0)[axis]));
    const hasRoom = x > widthOf(words, size) + 90 || (y > 2.4 * size && !scene.picture.rows[0].isCircle);
    const isNamed = isFew || index === all.findIndex((other) => other.text === words && other.start === start);
    return [
      ["g", { opacity: isLatest ? 0.9 : 0.45 }, path(along, reached, color.lit, 2), gone === 1 && (stops ? cross(along(reached)) : tip(along(0.95), along(1), color.lit))],
      gone < 1 ? pill(along(reached), isNamed || !small ? words : "", color.lit, size - 1.5) : isLatest && isNamed && hasRoom && words && pill(along(end * 0.52), words, color.lit, size - 2)];
  });
}

// The result shows the last message between each pair of nodes, whichever step sent it.
function lastMessages(scene) {
  const sent = scene.picture.steps.slice(0, scene.step + 1).flat().filter((action) => action.from)
    .flatMap((action) => action.from.flatMap((from) => action.to.map((to) => ({ ...action, from, to }))));
  const latest = new Map(sent.map((message) => [[message.from, message.to].sort().join("\n"), message]));
  const isDense = scene.isCrowd || latest.size > 12;
  return [...latest.values()].map((message) => {
    const along = way(scene, message.from, message.to);
    const isLost = message.isLost || scene.isCut(message.from, message.to);
    const end = scene.isCut(message.from, message.to) ? reachOf(scene, message, along) : isLost ? 0.9 : 1;
    const stroke = tintOf(scene, message.text) ?? tintOf(scene, message.from.toLowerCase()) ?? color.soft;
    const [width, height] = along(end).map((value, axis) => Math.abs(value - along(0)[axis]));
    const isMutual = sent.some(
      (other) => other.from === message.to && other.to === message.from && other.text === message.text);
    const hasRoom = latest.size <= (scene.small ? 3 : 4) && !scene.picture.rows[0].isCircle
      && (height > 3 * scene.size || width > widthOf(message.text, scene.size) + 30);
    return [
      ["g", { opacity: isDense ? 0.35 : 0.8 }, path(along, end, stroke, 1.5, isLost ? dashed : {}),
        isLost ? !isDense && cross(along(end)) : tip(along(0.95), along(1), stroke),
        isMutual && tip(along(0.05), along(0), stroke)],
      hasRoom && message.text
        && pill(along(end * (latest.size === 4 ? 0.3 : 0.45)), message.text, stroke, scene.size - 1.5)];
  });
}

function arrows(scene) {
  return [...scene.arrows.values()].filter(({ label }) => label).map(({ node: from, target, label, isWrong }) => {
    const [along, stroke] = [way(scene, from, target), isWrong ? color.wrong : color.soft];
    return saying(`${from} ${label} ${target}`, path(along, 1, stroke, 2.5, label.startsWith("wait") ? dashed : {}), tip(along(0.95), along(1), stroke),
      pill(along(label.startsWith("wait") ? 0.22 : 0.45), label, stroke, scene.size - 1.5));
  });
}

// Attempts, of which some go wrong.
function tally({ picture, step, share, w, h, small, size, isResult }) {
  const { wrong, caption, from, count, firstWrong } = picture.tally;
  const rows = Math.ceil(count / 50);
  const gap = Math.min(rows > 1 ? 12 : 20, (w - 24) / (count / rows));
  const shown = isResult || step > from ? count : step < from ? 0 : count * share;
  return shown > 0 && saying(caption, text(w / 2, h - rows * gap - 14, caption, { size, anchor: "middle" }),
    Array.from({ length: shown }, (_, index) => ["circle", {
      cx: w / 2 + (Math.floor(index / rows) - (count / rows - 1) / 2) * gap, cy: h - 3 - gap * (rows - 0.5 - (index % rows)),
      r: gap * (small ? 0.4 : 0.36), fill: index >= firstWrong && index < firstWrong + wrong ? color.wrong : color.right,
    }]));
}

function drawIntervalChart({ w, h, size, chartTop }, { end, markerTime, markerLabel, intervals }) {
  const margin = w * 0.04;
  const left = margin + Math.max(...intervals.map(({ label }) => widthOf(label, size - 1))) + 8;
  const x = (time) => mix(left, w - margin, clamp(time / end));
  const rowHeight = (h - chartTop - 2) / (intervals.length + 1);
  const labelX = Math.min(x(markerTime), w - margin - widthOf(markerLabel, size - 1) / 2);
  return [
    intervals.map((interval, index) => {
      const y = chartTop + (index + 1.5) * rowHeight;
      return [
        text(left - 8, y, interval.label, { size: size - 1, fill: color.soft, anchor: "end" }),
        line([left, y], [x(end), y], color.rule),
        line([x(interval.from), y], [x(interval.to), y], hue(interval.hue), rowHeight * 0.6)];
    }),
    line([x(markerTime), chartTop + rowHeight], [x(markerTime), h - 2], color.ink, 2),
    text(labelX, chartTop + rowHeight / 2, markerLabel, { size: size - 1, anchor: "middle", bold: true })];
}

// A link's button is on a wire below its two nodes, where there's room for a finger.
function drawTarget(scene, target) {
  const [from, to] = target.nodes;
  const [x, y] = scene.at(from);
  if (!to) {
    return tappable(from, target, ["circle", { cx: x, cy: y, r: scene.r + 6, fill: "transparent" }]);
  }

  const [endX] = scene.at(to);
  const center = { cx: (x + endX) / 2, cy: y + scene.r + 16 };
  const isCut = scene.isCut(from, to);
  const stroke = isCut ? color.wrong : color.soft;
  const wire = `M${x + 6} ${y + scene.r}V${center.cy}H${endX - 6}V${y + scene.r}`;
  const icon = isCut ? "m-5 0h10m-5 -5v10" : "m-4 -6l6 9a2 2 0 1 0 .1 -.1m1.9 -8.9l-6 9a2 2 0 1 1 -.1 -.1";
  return tappable(from, target,
    ["path", { d: wire, fill: "none", stroke, "stroke-width": 1.5, ...(isCut && dashed) }],
    ["circle", { ...center, r: 22, fill: "transparent" }],
    ["circle", { ...center, r: 12, fill: color.plate, stroke }],
    ["path", { d: `M${center.cx} ${center.cy}${icon}`, fill: "none", stroke: color.ink, "stroke-width": 1.4 }]);
}

export function draw(picture, now, view) {
  const scene = arrange(picture, now, view);
  if (view.isResult && picture.columnChart?.fillsStage) {
    return [drawColumnChart({ ...scene, chartTop: 4 }, picture.columnChart)];
  }

  const sent = view.isResult ? lastMessages(scene) : messages(scene);
  return [
    ["g", {}, islands(scene)], ["g", {}, wires(scene)], ["g", {}, outlines(scene)], ["g", {}, sent.map(([trail]) => trail)],
    ["g", {}, arrows(scene)], ["g", {}, [...scene.nodes.values()].map((one) => node(scene, one))], ["g", {}, sent.map(([, label]) => label)],
    ["g", {}, view.isResult && !view.isReadOnly && picture.targets?.map((target) => drawTarget(scene, target))],
    picture.tally && tally(scene),
    view.isResult && picture.columnChart && drawColumnChart(scene, picture.columnChart),
    view.isResult && picture.intervalChart && drawIntervalChart(scene, picture.intervalChart),
  ];
}
