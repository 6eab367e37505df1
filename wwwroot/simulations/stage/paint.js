// Brings an SVG element in line with a list of [name, attributes, ...children]. An element with a key stays the same
// element, and so keeps the focus.
const isNode = (one) => Array.isArray(one) && typeof one[0] === "string" && one[0] !== "";
const flat = (nodes) => nodes.flatMap((one) => (isNode(one) ? [one] : Array.isArray(one) ? flat(one) : []));

export function paint(parent, nodes) {
  const wanted = flat(nodes);
  const keys = new Set(wanted.map(([, { key }]) => key));
  [...parent.children].filter(({ key }) => key !== undefined && !keys.has(key)).forEach((gone) => gone.remove());
  wanted.forEach(([name, { key, ...attributes }, ...children], index) => {
    const old = parent.children[index];
    let element = key === undefined || old?.key === key ? old : [...parent.children].find((child) => child.key === key);
    if (element?.localName !== name || element.key !== key) {
      element = Object.assign(document.createElementNS("http://www.w3.org/2000/svg", name), { key, painted: {} });
    }
    if (old !== element) parent.insertBefore(element, old ?? null);
    Object.entries(attributes).filter(([each, value]) => element.painted[each] !== value)
      .forEach(([each, value]) => element.setAttribute(each, value));
    Object.keys(element.painted).filter((each) => !(each in attributes))
      .forEach((each) => element.removeAttribute(each));
    element.painted = attributes;
    if (typeof children[0] === "string") write(element, children[0]);
    else if (children.length || element.firstChild) paint(element, children);
  });
  while (parent.children.length > wanted.length) parent.lastElementChild.remove();
}

export function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

// What pictures are made of. Amber is what happens now, red and green are verdicts, and the hues are owners or terms.
export const color = {
  stage: "#10162a", plate: "#1b2546", rule: "#33406b", line: "#6072ad", soft: "#a5b0d2", ink: "#eef1fb",
  lit: "#ffd479", wrong: "#ff8e86", right: "#7fd7a5",
};
const hues = ["#8fb4ff", "#c9a2ff", "#6fd3e3", "#efb0dc", "#b9c6e6", "#d3c07a", "#93c7b6"];
export const hue = (index) => hues[index % hues.length];

export const clamp = (value, low = 0, high = 1) => Math.max(low, Math.min(high, value));
export const mix = (from, to, share) => from + (to - from) * share;
export const part = (at, from, to) => (to > from ? clamp((at - from) / (to - from)) : Number(at >= from));
export const ease = (share) => share * share * (3 - 2 * share);
export const figure = (number) => number.toLocaleString("en-US", { maximumFractionDigits: Math.abs(number) < 10 ? 1 : 0 });

// An estimate: a picture measures nothing, so it's the same wherever it's drawn.
export const widthOf = (words, size = 14) => size * [...words]
  .reduce((sum, sign) => sum + (/[ .,:'’|!()ilIjtf]/.test(sign) ? 0.31 : /[mwMW%]/.test(sign) ? 0.88 : /[A-Z\d$]/.test(sign) ? 0.66 : 0.58), 0);

export const wrap = (words, room, size) => words.split(" ").reduce((lines, word) => (
  lines.length && widthOf(`${lines.at(-1)} ${word}`, size) <= room ? lines.with(-1, `${lines.at(-1)} ${word}`) : [...lines, word]), []);

// Words around the height y. With a halo, they can be read on top of lines.
export const text = (x, y, words, { size = 14, fill = color.ink, anchor = "start", bold, halo, struck, opacity = 1 } = {}) => words && ["text", {
  x, y: y + size * 0.35, fill, opacity, "font-size": size, "font-weight": bold ? 680 : 540, "text-anchor": anchor,
  ...(halo && { stroke: color.stage, "stroke-width": 4, "stroke-opacity": 0.85, "stroke-linejoin": "round", "paint-order": "stroke" }),
  ...(struck && { "text-decoration": "line-through" }),
}, words];

export const box = (x, y, width, height, looks) => ["rect", { x, y, width: Math.max(0, width), height: Math.max(0, height), ...looks }];

export const line = ([x1, y1], [x2, y2], stroke, width = 1.5, looks) => ["line", { x1, y1, x2, y2, stroke, "stroke-width": width, ...looks }];

export const dashed = { "stroke-dasharray": "6 5" };

export const tip = ([x1, y1], [x2, y2], fill) =>
  ["path", { d: "M0 0L-10 -5V5Z", fill, transform: `translate(${x2} ${y2}) rotate(${(Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI})` }];

export function pill([x, y], words, fill = color.lit, size = 13) {
  const [width, height] = words ? [widthOf(words, size) + size * 1.2, size * 1.75] : [size, size];
  return [box(x - width / 2, y - height / 2, width, height, { rx: height / 2, fill }), text(x, y, words, { size, fill: color.stage, anchor: "middle" })];
}

export const cross = ([x, y]) => ["path", { d: `M${x - 6} ${y - 6}l12 12m0 -12l-12 12`, stroke: color.wrong, "stroke-width": 3, "stroke-linecap": "round" }];

// A part of a result that changes the settings when it's tapped.
export const tappable = (key, { label, change }, ...parts) =>
  ["g", { key, role: "button", tabindex: 0, "aria-label": label, "data-change": change }, ["title", {}, label], ...parts];

// A part of a picture, and what a screen reader says for it.
export const saying = (words, ...parts) => ["g", { "data-says": words }, ...parts];

// The same for a part of a timeline, which is read in order of time.
export const sayingAt = (when, words, ...parts) => ["g", { "data-says": words, "data-when": when }, ...parts];

// What a screen reader says for a picture: its timeline in order, and then each other part once.
export function listSayings(picture) {
  const parts = [...picture.querySelectorAll("[data-says]")].map(({ dataset }) => dataset).filter(({ says }) => says);
  const timeline = parts.filter(({ when }) => when).sort((first, second) => first.when - second.when).map(({ says }) => says);
  const others = new Set(parts.filter(({ when }) => !when).map(({ says }) => says));
  return [...timeline.filter((says, index) => says !== timeline[index - 1]), ...others];
}

// Returns the size of a picture, after making its frame as tall as its painter needs.
export function measure(svg, painter, picture) {
  const height = painter?.getMinHeight?.(picture, getSize(svg).width) ?? 0;
  svg.parentElement.style.setProperty("--picture-height", `${Math.ceil(height)}px`);
  return getSize(svg);
}

// A large screen magnifies the widget, and a picture is drawn in the pixels before that.
function getSize(element) {
  const { width, height } = element.getBoundingClientRect();
  const zoom = element.currentCSSZoom ?? 1;
  return new DOMRect(0, 0, width / zoom, height / zoom);
}

// Returns where a pointer is in an element, in the picture's own pixels.
export function locatePointer(element, { clientX, clientY }) {
  const { x, y } = element.getBoundingClientRect();
  const zoom = element.currentCSSZoom ?? 1;
  return [(clientX - x) / zoom, (clientY - y) / zoom];
}

export const prefersReducedMotion = () => document.documentElement.dataset.motion === "reduced"
  || matchMedia("(prefers-reduced-motion: reduce)").matches;
