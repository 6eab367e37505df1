// Logs in rows, with a cell for each entry, in the color of its term or value. What's committed has a frame, and an entry
// that's replaced falls out.
import { box, clamp, color, cross, dashed, ease, hue, mix, pill, saying, text, tip, widthOf, wrap } from "./paint.js";
import { drawSnapshots } from "./snapshots.js";
import { describe, stateAt } from "./steps.js";

export { getMinHeight } from "./snapshots.js";
export { seconds } from "./steps.js";

const known = new WeakMap();

// The entries of the whole run: cells keep their size and their color.
function survey(picture) {
  if (!known.has(picture)) {
    const logs = picture.steps.flatMap((_, step) => [...stateAt(picture, step).nodes.values()].map((node) => node.entries));
    known.set(picture, { most: Math.max(2, ...logs.map((log) => log.length)), all: [...new Set(logs.flat().map((entry) => entry.text))] });
  }

  return known.get(picture);
}

function arrange(picture, now, { w, h, small }) {
  const [state, { most, all }] = [stateAt(picture, now), survey(picture)];
  const names = [...state.nodes.keys()];
  const size = small ? 12.5 : 16;
  const high = Math.min((h - 8) / names.length, small ? 76 : 104);
  const inset = small ? 6 : Math.max(24, (w - 860) / 2);
  const left = inset + (small ? 14 : 40) + clamp(Math.max(...names.map((name) => widthOf(name, size))), size * 3.6, small ? 64 : 150);
  const wide = Math.min(Math.max(small ? 34 : 58, ...all.map((entry) => widthOf(entry, size) + size * 1.3)), ((w - inset - left) * (small ? 0.78 : 0.66)) / most - 4);
  const middle = (name) => (h - high * names.length) / 2 + high * (names.indexOf(name) + 0.5);
  const hueIndex = (entry) => (picture.hues ? picture.hues.findIndex((one) => entry.includes(one)) : all.indexOf(entry));
  const tint = (entry) => (/^[1-9]$/.test(entry) ? hue(entry - 1) : hueIndex(entry) < 0 ? color.soft : hue(hueIndex(entry)));
  const x = (index) => left + index * (wide + (small ? 4 : 8));
  return { ...state, w, small, size, inset, left, wide, tall: Math.min(high - (small ? 13 : 18), 54), middle, x, tint, side: x(most) };
}

export function places(picture, now, view) {
  const { nodes, inset, left, tall, middle } = arrange(picture, now, view);
  return new Map([...nodes.keys()].map((name) => [name, { at: [(inset + left) / 2, middle(name)], reach: [(left - inset) / 2 - 4, tall / 2] }]));
}

function cell({ wide, tall, size, tint }, { text: words, isWrong, isCommitted, isMissing }, [x, y], { opacity = 1, turn = 0, struck } = {}) {
  const fill = isWrong ? color.wrong : isMissing ? color.soft : tint(words);
  const fontSize = Math.min(size, (wide - 3) / widthOf(words, 1));
  return ["g", { opacity, transform: `translate(${x + wide / 2} ${y}) rotate(${turn})` },
    box(-wide / 2, -tall / 2, wide, tall, { rx: size / 2.5, ...(isMissing ? { fill: "none", stroke: fill, "stroke-width": 2, ...dashed } : { fill }) }),
    isCommitted && box(-wide / 2, -tall / 2, wide, tall, { rx: size / 2.5, fill: "none", stroke: color.ink, "stroke-width": size / 5 }),
    text(0, 0, words, { size: fontSize, fill: isMissing ? fill : color.stage, anchor: "middle", bold: true, struck })];
}

function row(scene, node) {
  const { name, role, isUp, entries, earlier = entries, age, text: note, isWrong } = node;
  const { w, inset, tall, size, small, x } = scene;
  const [y, settled] = [scene.middle(name), age === undefined ? 1 : ease(clamp(age * 2.5))];
  const isNew = (entry, index) => age !== undefined && entry.text !== earlier[index]?.text;

  // What falls out of a log by mistake stays in view.
  const gone = age === undefined || entries.some((entry) => entry.isMissing) ? [] : earlier.filter((entry) => !entry.isMissing && !entries.some((one) => one.text === entry.text));
  const after = entries.length + (isWrong ? gone.length : 0);
  const start = x(after) + (after ? size * 0.6 : 0);
  const lines = wrap(note, w - inset - start - (small ? 20 : 60), size).slice(0, 3);
  const aside = isUp ? role : "down";
  const names = wrap(name, scene.left - inset - 12, size);
  return ["g", { key: name, "data-node": name, "data-says": describe(node) },
    box(inset, y - tall / 2 - 5, w - 2 * inset, tall + 10, { rx: 12, fill: isWrong ? color.wrong : color.soft, "fill-opacity": isWrong || (isUp && role === "leader") ? 0.15 : 0.05 }),
    [...names, aside].filter(Boolean).map((words, index, { length }) => text(inset + (small ? 7 : 18), y + (index - (length - 1) / 2) * size * 1.05, words,
      index < names.length ? { size, fill: isUp ? color.ink : color.soft } : { size: size - 2.5, fill: isUp ? color.soft : color.wrong })),
    (isWrong || settled < 1) && gone.map((entry, index) => cell(scene, { ...entry, isWrong, isCommitted: false }, [mix(x(earlier.indexOf(entry)), x(entries.length + index) + 4, settled), y + 4 * settled],
      { turn: 8 * settled, opacity: isWrong ? 1 : 1 - settled, struck: true })),
    entries.map((entry, index) => cell(scene, entry, [x(index), y], { opacity: (isUp ? 1 : 0.65) * (isNew(entry, index) ? settled : 1) })),
    lines.map((words, index) => text(start, y + (index - (lines.length - 1) / 2) * size * 1.1, words,
      { size, fill: isWrong ? color.wrong : age === undefined ? color.soft : color.lit, bold: isWrong, halo: true }))];
}

// An entry travels from log to log. Other messages fly at the side, where their arrows stay until the next step.
function message(scene, { from, to, text: words, isLost, gone }, index, { length }) {
  const { nodes, w, inset, small, size, x, middle } = scene;
  const reached = Math.min(ease(gone), isLost ? 0.6 : 1);
  const [y1, y2] = [middle(from), middle(to)];
  const edge = w - inset - (small ? 8 : 22) - (index % 8) * (small ? Math.min(7, 22 / length) : 16);
  const y = mix(y1, y2, reached);
  const source = nodes.get(from).entries.findIndex((entry) => entry.text === words);
  return [
    ["path", { d: `M${edge} ${y1}V${y}`, stroke: color.lit, "stroke-width": 2, opacity: 0.8 }], ["circle", { cx: edge, cy: y1, r: 3, fill: color.lit }],
    gone === 1 && (isLost ? cross([edge, y]) : tip([edge, y1], [edge, y2], color.lit)),
    gone === 1 && !small && length < 3 && words && pill([edge - widthOf(words, size - 2) / 2 - 20 - 16 * (length - 1 - index), mix(y1, y, 0.5)], words, color.lit, size - 2),
    gone < 1 && (source < 0 ? pill([edge - widthOf(words, size - 2) / 2 - 12, y], words, color.lit, size - 2) : cell(scene, { text: words }, [x(source), y])),
  ];
}

export function draw(picture, now, view) {
  const scene = arrange(picture, now, view);
  if (picture.captions?.[scene.step]) {
    return drawSnapshots(picture, now, view, (size, entry, at) => cell({ ...scene, ...size }, entry, at));
  }

  const last = [...scene.nodes.keys()].at(-1);
  const pair = ({ from, to }) => [from, to].sort().join("\n");
  const latest = view.isResult ? [] : scene.messages.filter((one, index, all) => all.findLastIndex((other) => pair(other) === pair(one)) === index);
  return [
    ["g", {}, [...scene.nodes.values()].map((node) => row(scene, node))],
    ["g", {}, latest.map((one, index, all) => message(scene, one, index, all))],
    scene.groups.map((group) => group.at(-1)).filter((name) => name !== last).map((name) => saying("The network is cut",
      ["path", { d: `M${scene.inset} ${scene.middle(name) + scene.tall / 2 + 8}H${view.w - scene.inset}`, stroke: color.wrong, "stroke-width": 2.5, ...dashed }])),
  ];
}
