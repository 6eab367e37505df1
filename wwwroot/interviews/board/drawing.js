// A drawing as data: boxes, texts, and arrows between boxes. It is never changed; an edit makes a new one that shares
// what stayed the same, so that an undo keeps it and a view sees at once what is new.

import { kinds } from "./shapes.js";

export const shapesMax = 300; // boxes, texts and arrows together
export const lettersMax = 200;
export const cutMessage = `Text was cut: a label or note holds up to ${lettersMax} characters.`;
const farthest = 20000;

export const blank = Object.freeze({ boxes: [], texts: [], arrows: [] });

export const keyOf = (shape) => shape.id ?? `${shape.from}>${shape.to}`;
export const isBox = (shape) => shape?.w !== undefined;
export const isArrow = (shape) => shape?.from !== undefined;
const listOf = (shape) => isArrow(shape) ? "arrows" : isBox(shape) ? "boxes" : "texts";

export const shapesOf = ({ boxes, texts, arrows }) => [...boxes, ...texts, ...arrows];
export const find = (drawing, key) => shapesOf(drawing).find((shape) => keyOf(shape) === key);
export const hasRoomFor = (drawing, count) => shapesOf(drawing).length + count <= shapesMax;

// With this shape, in the place of the one with the same key.
export function put(drawing, shape) {
  const list = listOf(shape);
  const index = drawing[list].findIndex((one) => keyOf(one) === keyOf(shape));
  return { ...drawing, [list]: index < 0 ? [...drawing[list], shape] : drawing[list].with(index, shape) };
}

// Without this shape, and without the arrows that hang on it.
export function remove(drawing, key) {
  const stays = (shape) => keyOf(shape) !== key;
  return {
    boxes: drawing.boxes.filter(stays),
    texts: drawing.texts.filter(stays),
    arrows: drawing.arrows.filter((arrow) => stays(arrow) && arrow.from !== key && arrow.to !== key),
  };
}

// A new box mustn't inherit what was confirmed about a deleted one.
export function newId({ drawing, confirmations = {} }, letter) {
  let number = 1;
  while (find(drawing, letter + number) || `copies.${letter}${number}` in confirmations) {
    number++;
  }

  return letter + number;
}

// The drawing in a JSON text. One that is malformed is blank; what is over the limits is left out.
export function parse(text) {
  try {
    const { boxes = [], texts = [], arrows = [] } = JSON.parse(text);
    const ids = new Set();
    const id = (value) => {
      if (!/^[\w-]{1,40}$/.test(value) || typeof value !== "string" || ids.has(value)) {
        throw new TypeError(`Missing or duplicate ID: ${value}`);
      }

      ids.add(value);
      return value;
    };

    const placed = [
      ...boxes.map((box) => ({
        id: id(box.id), x: number(box.x), y: number(box.y), w: number(box.w, 22), h: number(box.h, 22),
        text: label(box.text), shape: kinds.find((kind) => kind === box.shape),
      })),
      ...texts.map((one) => ({ id: id(one.id), x: number(one.x), y: number(one.y), text: label(one.text) })),
    ].slice(0, shapesMax);
    const ends = new Set(placed.filter(isBox).map(keyOf));
    const joined = arrows.map(({ from, to, text: words }) => ({ from, to, text: label(words) }))
      .filter(({ from, to }) => from !== to && ends.has(from) && ends.has(to));
    return {
      boxes: placed.filter(isBox),
      texts: placed.filter((shape) => !isBox(shape)),
      arrows: [...new Map(joined.map((arrow) => [keyOf(arrow), arrow])).values()].slice(0, shapesMax - placed.length),
    };
  } catch {
    return blank;
  }
}

export const serialize = ({ boxes, texts, arrows }) => JSON.stringify({ boxes, texts, arrows });

function number(value, least = -farthest) {
  if (!Number.isFinite(value)) {
    throw new TypeError(`Not a number: ${value}`);
  }

  return Math.round(Math.min(farthest, Math.max(least, value)));
}

// Without what no XML file can hold: control characters, and halves of a character.
export function label(text = "") {
  if (typeof text !== "string") {
    throw new TypeError(`Not a string: ${text}`);
  }

  return text.replace(/\r\n?/g, "\n").slice(0, lettersMax).replace(/[^\P{Cc}\n]|\p{Cs}|[\uFFFE\uFFFF]/gu, "");
}

// What a screen reader says of each shape, by its key.
export function describe({ boxes, texts, arrows }) {
  const title = (text) => text.trim().replace(/\s+/g, " ");
  const names = new Map(boxes.map(({ id, text, shape = "box" }) => [id, title(text) || `Unnamed ${shape}`]));
  const targets = new Map();
  arrows.forEach(({ from, to }) => targets.set(from, [...targets.get(from) ?? [], names.get(to)]));
  const kind = ({ text, shape = "box" }) => text.trim() ? `, ${shape}` : "";
  const leads = (id) => targets.has(id) ? `, arrow to ${targets.get(id).join(" and ")}` : "";
  return new Map([
    ...boxes.map((box) => [box.id, names.get(box.id) + kind(box) + leads(box.id)]),
    ...texts.map(({ id, text }) => [id, `${title(text)}, text`]),
    ...arrows.map((arrow) => [
      keyOf(arrow),
      `Arrow from ${names.get(arrow.from)} to ${names.get(arrow.to)}${arrow.text && `, ${title(arrow.text)}`}`,
    ]),
  ]);
}

const brackets = { box: ["[", "]"], database: ["[(", ")]"], queue: ["[[", "]]"], cache: ["{{", "}}"] };

// A Mermaid flowchart. Free texts are nodes without a border.
export function toMermaid({ boxes, texts, arrows }) {
  const nodes = new Map([...boxes, ...texts].map(({ id }, index) => [id, `n${index + 1}`]));
  return [
    "flowchart LR",
    ...boxes.map(({ id, text, shape = "box" }) => `  ${nodes.get(id)}${brackets[shape].join(`"${escape(text)}"`)}`),
    ...texts.map(({ id, text }) => `  ${nodes.get(id)}["${escape(text)}"]:::note`),
    ...arrows.map(({ from, to, text }) =>
      `  ${nodes.get(from)} -->${text.trim() && `|"${escape(text)}"|`} ${nodes.get(to)}`),
    ...texts.length > 0 ? ["  classDef note fill:none,stroke:none"] : [],
    "",
  ].join("\n");
}

// Mermaid reads a label as Markdown, too: "1. Write" would be a list, which it refuses to draw.
function escape(text) {
  const codes = { '"': "#quot;", "#": "#35;", "&": "#amp;", "<": "#lt;", ">": "#gt;" };
  return text.trim().replace(/["#&<>]/g, (sign) => codes[sign])
    .replace(/[`*~\\]|(?<![a-z\d])_|_(?![a-z\d])/gi, (sign) => `#${sign.charCodeAt(0)};`)
    .replace(/^(\s*\d*)([-+.)])(?=\s)/gm, (_, before, sign) => `${before}#${sign.charCodeAt(0)};`)
    .replaceAll("\n", "<br/>") || " ";
}
