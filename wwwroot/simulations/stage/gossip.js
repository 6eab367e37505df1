// @ts-check
// Every node, with the round in which it learned, beside how many know after each round. See GossipScene.cs.
import { box, clamp, color, dashed, hue, mix, part, saying } from "./paint.js";
import { arrowhead, between, curve, disc, distance, label, legendKey, polar, tapAreas, tint } from "./shapes.js";

/**
 * @typedef {{ known: number, pushes: number[][], pulls: number[][], wasted: number[][] }} Round
 * @typedef {{ learnedIn: (number | null)[], down: number[], rounds: Round[], crashesLeft: number,
 *   suggested?: number }} Picture
 * @typedef {ReturnType<typeof createLayout>} Layout
 */

const maxNodesInCircle = 32;
const captionHeight = 18;
const goldenAngle = 0.381966;

/** @param {Picture} _picture @param {number} width */
export const getMinHeight = (_picture, width) => (width < 640 ? 276 : 0);

/** A few nodes stand in a circle, and more fill a disc. @param {number} nodes @param {number} w @param {number} h */
function createLayout(nodes, w, h) {
  const isSmall = w < 640;
  const room = Math.max(0.55 * w, Math.min(w - 104, 260));
  const center = [room / 2 + 2, (h - captionHeight) / 2];
  const outer = Math.min(room, h - captionHeight) / 2 - 7;
  const isCircle = nodes <= maxNodesInCircle;
  const radius = isCircle ? Math.min(isSmall ? 15 : 20, 2.5 * outer / nodes) : 0.68 * outer / Math.sqrt(nodes);
  const place = (/** @type {number} */ node) => (isCircle
    ? polar(center, outer - radius, node / nodes)
    : polar(center, (outer - radius) * Math.sqrt((node ? node + 0.7 : 0) / nodes), node * goldenAngle));
  return { w, h, isSmall, room, center, isCircle, radius, place };
}

/**
 * In a circle, an arrow bends toward the middle, so that it never passes behind a neighbor.
 * @param {number[]} contact @param {number} share @param {string} ink @param {object} look @param {Layout} layout
 */
function drawContact(contact, share, ink, look, { center, isCircle, radius, place }) {
  const [from, to] = contact.map(place);
  const bend = between(between(from, to, 0.5), center, isCircle ? 0.5 : 0);
  const start = between(from, bend, radius / distance(from, bend));
  const end = between(to, bend, (radius + 2) / distance(to, bend));
  const control = between(start, bend, share);
  const head = between(control, between(bend, end, share), share);
  return ["g", look,
    curve(`M${start}Q${control} ${head}`, ink, isCircle ? 2 : 1.2),
    isCircle && arrowhead(control, head, ink)];
}

/** Only the current round has arrows. @param {Round} round @param {number} share @param {Layout} layout */
const drawContacts = ({ pushes, pulls, wasted }, share, layout) => share > 0.05 && [
  wasted.map((contact) => drawContact(contact, share, color.line, { opacity: 0.55 }, layout)),
  pushes.map((contact) => drawContact(contact, share, color.lit, {}, layout)),
  pulls.map((contact) => drawContact(contact, share, color.lit, dashed, layout)),
];

/** @param {Picture} picture @param {number} node @param {number} now @param {Layout} layout */
function drawNode({ learnedIn, down, rounds }, node, now, { isCircle, radius, place }) {
  const center = place(node);
  if (down.includes(node)) {
    const arm = 0.34 * radius;
    return [
      disc(center, radius, { fill: color.stage, stroke: color.line, "stroke-dasharray": "4 4" }),
      curve(`M${center}m${-arm} ${-arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`, color.soft, 2),
    ];
  }

  const drawFilled = (/** @type {string} */ fill, /** @type {string | number} */ words) => [
    disc(center, radius, { fill }),
    isCircle && label(center, words, { size: Math.max(10, 0.85 * radius), fill: color.stage, bold: true }),
  ];
  const round = learnedIn[node];
  if (round === null && now >= rounds.length) {
    return drawFilled(color.wrong, "?");
  }

  if (round === null || round > now + 0.3) {
    return disc(center, radius, { fill: color.plate, stroke: color.line });
  }

  if (node === 0) {
    return drawFilled(color.ink, "★");
  }

  const brightness = mix(1, isCircle ? 0.62 : 0.35, round / rounds.length);
  return drawFilled(round === Math.ceil(now) ? color.lit : tint(hue(0), brightness), round);
}

/** @param {Picture} picture @param {number} now @param {Layout} layout */
function drawRounds({ learnedIn, down, rounds }, now, { w, h, isSmall, isCircle, room }) {
  const live = learnedIn.length - down.length;
  const [left, start, right] = isSmall ? [room + 8, room + 26, w - 6] : [room + 16, room + 84, w - 24];
  const pitch = Math.min(32, (h - (isSmall ? 48 : 84)) / rounds.length);
  const top = (h - pitch * rounds.length) / 2 + (isSmall ? 14 : 4);
  const size = Math.min(isSmall ? 11.5 : 13, Math.max(10, 0.8 * pitch));
  const labelEvery = Math.ceil(1.2 * size / pitch);
  const scale = (right - start - (isSmall ? 24 : 32)) / live;
  const rows = rounds.map(({ known }, index) => {
    const y = top + pitch * (index + 0.5);
    const height = Math.min(20, 0.8 * pitch);
    const before = rounds[index - 1]?.known ?? 1;
    const grown = part(now, index, index + 0.7);
    const drawBar = (/** @type {number} */ nodes, /** @type {string} */ fill) =>
      box(start, y - height / 2, nodes * scale, height, { rx: Math.min(4, height / 2), fill });
    const isShort = index === rounds.length - 1 && known < live;
    const isLabeled = (rounds.length - 1 - index) % labelEvery === 0;
    return grown > 0 && saying(`${known} of ${live} know after round ${index + 1}`,
      drawBar(live, color.plate),
      drawBar(mix(before, known, grown), color.lit),
      drawBar(before, hue(0)),
      isLabeled &&
        label([start - 5, y], isSmall ? index + 1 : `Round ${index + 1}`, { size, anchor: "end", fill: color.soft }),
      isLabeled && label([right, y], grown < 1 ? before : known,
        { size, anchor: "end", bold: true, fill: isShort ? color.wrong : color.ink }));
  });
  const keyY = top + pitch * rounds.length + 16;
  const title = isSmall ? "Who knows" : `Nodes that know, of ${live}`;
  return [
    label([left, top - 16], title, { size: isSmall ? 12 : 14, anchor: "start", bold: true }),
    ["g", {}, rows],
    !isSmall && [
      legendKey([left, keyY], hue(0), "knew", 12.5),
      legendKey([left + 64, keyY], color.lit, "just learned", 12.5),
    ],
    isCircle && now > 0 && label([room / 2 + 2, h - 9], `Arrows: round ${Math.ceil(now)}'s calls. Gray: no news.`,
      { size: isSmall ? 11.5 : 12.5, fill: color.soft }),
  ];
}

/** The scene can't list a change for each of hundreds of nodes. @param {Picture} picture @param {number} node */
function getTarget({ down, crashesLeft, suggested }, node) {
  const isDown = down.includes(node);
  if (!isDown && crashesLeft <= 0) {
    return undefined;
  }

  const toggled = isDown ? down.filter((other) => other !== node) : [...down, node].sort((a, b) => a - b);
  return {
    label: `${isDown ? "Restart" : "Crash"} node ${node + 1}`,
    change: `down=${toggled.map((other) => other + 1).join(".") || "none"}`,
    isSuggested: node === suggested,
  };
}

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
export function draw(picture, now, view) {
  const layout = createLayout(picture.learnedIn.length, view.w, view.h);
  const nodes = [...picture.learnedIn.keys()];
  const round = Math.ceil(now);
  const size = 2 * layout.radius - (layout.isCircle ? 0 : 8);
  return [
    ["g", {}, round > 0 && drawContacts(picture.rounds[round - 1], clamp(1.4 * (now - round + 1)), layout)],
    ["g", {}, nodes.map((node) => drawNode(picture, node, now, layout))],
    ["g", {}, drawRounds(picture, now, layout)],

    // One node is a tab stop, and the arrow keys reach the others.
    tapAreas(view, nodes.slice(1).map((node) => ({
      key: `node${node}`, target: getTarget(picture, node), center: layout.place(node), width: size, height: size,
      attributes: { tabindex: node === (picture.down[0] ?? picture.suggested ?? 1) ? 0 : -1 },
    }))),
  ];
}

export const seconds = () => 1.3;
