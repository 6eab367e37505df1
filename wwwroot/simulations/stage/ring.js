// @ts-check
// Keys and their servers, on a ring, in buckets, or in a grid, beside each server's share. See RingScene.cs.
import { box, clamp, color, dashed, hue, mix, part, saying, widthOf } from "./paint.js";
import {
  arc, arrowhead, badge, between, curve, disc, distance, findFitting, fitSize, label, legendKey, polar, segment,
  tapAreas, tile, tint,
} from "./shapes.js";

/**
 * @typedef {import("./shapes.js").Target} Target
 * @typedef {import("./shapes.js").Area} Area
 * @typedef {{ name: string, before: number, after: number, kept: number, needless: number, isOverloaded: boolean,
 *   target?: Target }} Server
 * @typedef {{ servers: Server[], keys: { name: string, at: number, before: number, after: number }[],
 *   followed: number, changed?: number, adds: boolean, rules: string[], shareTitle: string,
 *   points?: { at: number, server: number }[], bands?: number[][], addition?: { at: number, target: Target } }} Picture
 * @typedef {ReturnType<typeof createScene>} Scene
 */

const maxLabeledServers = 11;
const inks = [hue(0), hue(1), hue(2), hue(3), hue(4), hue(6), "#d3a07a", "#7f8cf0", "#b5d97a", "#f4f0e6"];

const formatShare = (/** @type {number} */ share) => `${Math.round(100 * share)}%`;

/** @param {Picture} _picture @param {number} width */
export const getMinHeight = (_picture, width) => (width < 640 ? 260 : 0);

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
function createScene(picture, now, { w, h }) {
  const { changed, adds, servers } = picture;
  const isSmall = w < 640;
  const hasChanged = changed !== undefined && now > 3;
  const moved = hasChanged ? part(now, 4, 5) : 0;
  return {
    ...picture, now, w, h, isSmall, hasChanged, moved,
    hasMoved: moved > 0.5,
    size: isSmall ? 12 : 14,
    radius: isSmall ? 14 : 19,
    /** The width of the ring or the buckets. */
    room: Math.max(w * 0.58, Math.min(w - 118, 250)),
    /** The servers to draw. One that joins is the last. */
    shown: adds && changed !== undefined && !hasChanged ? servers.slice(0, -1) : servers,
    getInk: (/** @type {number} */ server) => (adds && server === changed ? color.lit : inks[server % inks.length]),
    isGone: (/** @type {number} */ server) => hasChanged && !adds && server === changed,
  };
}

/** @param {Scene} scene @param {number} server @param {number[]} center @param {number} radius */
function drawServer({ servers, getInk, isGone }, server, center, radius) {
  const { name } = servers[server];
  const look = isGone(server) ? { fill: color.stage, stroke: color.wrong, ...dashed } : { fill: getInk(server) };
  const fill = isGone(server) ? color.wrong : color.stage;
  return [
    disc(center, radius, { stroke: color.stage, ...look }),
    label(center, name, { size: fitSize(name, 1.75 * radius, 0.8 * radius), fill, bold: true }),
  ];
}

/**
 * @param {Scene} scene @param {number[]} center @param {number} radius @returns {{ shapes: unknown, areas: Area[] }}
 */
function drawAddition({ addition, now }, center, radius) {
  if (!addition || now < 3) {
    return { shapes: [], areas: [] };
  }

  return {
    shapes: [disc(center, radius, { fill: color.stage }), label(center, "+", { size: 1.4 * radius, fill: color.lit })],
    areas: [{ key: "change", target: addition.target, center, width: 2 * radius - 8, height: 2 * radius - 8 }],
  };
}

/** The button that adds a server becomes that server's, and keeps the focus. @param {Scene} scene */
const getAreaKey = ({ adds, changed }, /** @type {number} */ server) =>
  (adds && server === changed ? "change" : `server${server}`);

/** Each server's arcs. @param {Scene} scene @param {number[]} center @param {number} radius */
function drawArcs({ points, bands, changed, adds, now, hasMoved, isSmall, getInk }, center, radius) {
  const getColor = (/** @type {number} */ server) => (now > 2 ? getInk(server) : color.line);
  if (bands) {
    const band = bands[Number(hasMoved)];
    return [...new Set(band)].map((server) => {
      const segments = band.map((owner, at) =>
        (owner === server ? arc(center, radius, at / band.length, (at + 1) / band.length) : ""));
      const isFaint = hasMoved && adds && server !== changed;
      return curve(segments.join(""), getColor(server), isSmall ? 11 : 15, { opacity: isFaint ? 0.4 : 1 });
    });
  }

  const owners = (points ?? []).filter(({ server }) => server !== changed || hasMoved === adds);
  return owners.map(({ at, server }, index) => {
    const path = arc(center, radius, index ? owners[index - 1].at : owners[owners.length - 1].at - 1, at);
    return [
      server === changed && adds && curve(path, color.lit, isSmall ? 20 : 26, { opacity: 0.2 }),
      curve(path, getColor(server), 4, { opacity: 0.8 }),
    ];
  });
}

/** A key's way clockwise, and where it ends. @param {Scene} scene @param {number[]} center @param {number} radius */
function drawLookup({ keys, followed, servers, points, rules, now, hasMoved, isSmall, size }, center, radius) {
  const { name, at, before, after } = keys[followed];
  const owner = hasMoved ? after : before;
  const ends = (points ?? []).filter(({ server }) => server === owner).map((point) => point.at + Number(point.at < at));
  const reach = mix(at, ends.length ? Math.min(...ends) : at, part(now, 2, 3));
  const inner = radius - (isSmall ? 22 : 30);
  const result = `${name} → ${servers[owner].name}`;
  const why = hasMoved && before !== after ? `moved from ${servers[before].name}` : rules[Number(hasMoved)];
  const [x, y] = center;
  return saying(`${result}: ${why}`,
    reach - at > 0.03 && [
      curve(arc(center, inner, at, reach - 0.012), color.ink, 2.4),
      arrowhead(polar(center, inner, reach - 0.02), polar(center, inner, reach), color.ink),
    ],
    label([x, y - 0.8 * size], result, { size: fitSize(result, 1.7 * inner, size + 5), bold: true }),
    label([x, y + 0.9 * size], why, { size: fitSize(why, 1.85 * inner, size), fill: color.soft }));
}

/** @param {Scene} scene */
function drawRing(scene) {
  const { keys, followed, points = [], bands, servers, shown, now, hasMoved, isSmall, room, h, getInk } = scene;
  const center = [room / 2 + 4, h / 2];
  const radius = Math.min(room, h) / 2 - (isSmall ? 20 : 27);
  const serverRadius = points.length > 7 ? 0.72 * scene.radius : scene.radius;

  // Points can be close together, so a server's disc moves inward until it has room.
  /** @type {{ server: number, spot: number[] }[]} */
  const discs = [];
  for (const { at, server } of points.filter((point) => point.server < shown.length)) {
    const spots = [0, 2, 4].map((shift) => polar(center, radius - shift * serverRadius, at));
    const free = spots.find((spot) => discs.every((other) => distance(spot, other.spot) > 1.8 * serverRadius));
    discs.push({ server, spot: free ?? spots[2] });
  }

  const keySpots = keys.map(({ at }) => polar(center, bands ? radius - (isSmall ? 14 : 19) : radius, at));
  const addition = drawAddition(scene, polar(center, radius, scene.addition?.at ?? 0), scene.radius);
  const { name, at } = keys[followed];
  const [x, y] = polar(center, radius + 30, at);
  const half = widthOf(name, scene.size - 1) / 2 + 10;
  return {
    shapes: [
      ["g", {}, drawArcs(scene, center, radius)],
      ["g", {}, keys.map(({ before, after }, index) => now - 1 > index / keys.length && disc(
        keySpots[index],
        (isSmall ? 4.2 : 5.5) * (index === followed ? 1.6 : 1),
        {
          fill: now > 2 ? getInk(hasMoved ? after : before) : color.ink,
          stroke: index === followed ? color.ink : color.stage,
        }))],
      ["g", {}, now > 2 && drawLookup(scene, center, radius)],
      ["g", {}, discs.map(({ server, spot }) => drawServer(scene, server, spot, serverRadius)), addition.shapes],
      ["g", {}, now > 1.2 && !isSmall &&
        badge([clamp(x + Math.sign(x - center[0]) * 14, half, room), clamp(y, 11, h - 11)],
        name, color.ink, scene.size - 1)],
    ],
    areas: [
      ...keys.map((key, index) => ({
        key: key.name, target: { label: `Follow ${key.name}`, change: `key=${index}` }, center: keySpots[index],
        width: 12, height: 12, attributes: { tabindex: -1, "data-instant": "" },
      })),
      ...discs.toSorted((a, b) => a.server - b.server).map(({ server, spot }, index, sorted) => ({
        key: sorted[index - 1]?.server === server ? `point${index}` : getAreaKey(scene, server),
        target: servers[server].target, center: spot, width: 2 * serverRadius, height: 2 * serverRadius,
      })),
      ...addition.areas,
    ],
  };
}

/** @param {Scene} scene @param {{ before: number, after: number }} key */
function getKeyInk({ changed, moved, getInk }, { before, after }) {
  if (moved === 0) {
    return getInk(before);
  }

  if (before === after) {
    return color.line;
  }

  return before === changed || after === changed ? color.lit : color.wrong;
}

/** The rule that places the keys, and what a dot is. @param {Scene} scene @param {string} note */
function drawHeading({ rules, hasChanged, isSmall, size, room }, note) {
  const rule = hasChanged && rules[0] !== rules[1] ? rules.join(" → ") : rules[0];
  const x = room / 2 + 4;
  return [
    saying(rule, label([x, isSmall ? 16 : 22], rule, { size: fitSize(rule, room - 12, size + 4), bold: true })),
    label([x, isSmall ? 36 : 48], note, { size: fitSize(note, room - 8, size - 0.5), fill: color.soft }),
  ];
}

/** For too many servers to have a bucket each: a dot for each percent of the keys. @param {Scene} scene */
function drawGrid(scene) {
  const { servers, changed, now, hasChanged, hasMoved, isSmall, size, room, h, radius } = scene;
  const kept = Math.round(100 * servers.reduce((sum, server) => sum + server.kept, 0));
  const needless = Math.round(100 * servers.reduce((sum, server) => sum + server.needless, 0));
  const getInk = (/** @type {number} */ dot) => {
    if (!hasMoved || dot < kept) {
      return color.ink;
    }

    return dot < 100 - needless ? color.lit : color.wrong;
  };

  const [top, floor] = [isSmall ? 50 : 62, h - 2 * radius - 16];
  const cell = Math.min(36, (room - 12) / 10, (floor - top) / 10);
  const getSpot = (/** @type {number} */ dot) =>
    [room / 2 + 4 + cell * (dot % 10 - 4.5), (top + floor) / 2 + cell * (Math.floor(dot / 10) - 4.5)];
  const foot = [room / 2 + 4 + 5 * cell - radius, h - radius - 8];
  const addition = drawAddition(scene, foot, radius);
  const stays = `${kept}% stay put`;
  const isChangeShown = hasChanged && changed !== undefined;
  return {
    shapes: [
      drawHeading(scene, "Each dot is 1% of the keys."),
      ["g", {}, now > 1 &&
        Array.from({ length: 100 }, (_, dot) => disc(getSpot(dot), 0.4 * cell, { fill: getInk(dot) }))],
      ["g", {}, hasMoved && saying(stays, legendKey([room / 2 + 8 - 5 * cell, foot[1]], color.ink, stays, size))],
      ["g", {}, isChangeShown && drawServer(scene, changed, foot, radius), addition.shapes],
    ],
    areas: isChangeShown
      ? [{
        key: getAreaKey(scene, changed), target: servers[changed].target, center: foot, width: 2 * radius,
        height: 2 * radius,
      }]
      : addition.areas,
  };
}

/** @param {Scene} scene */
function drawBuckets(scene) {
  const { keys, servers, shown, now, moved, isSmall, room, h, getInk } = scene;
  const columns = servers.length + Number(Boolean(scene.addition));
  const pitch = Math.min(88, (room - 12) / columns);
  const radius = Math.min(scene.radius, pitch / 2 - 1);
  const [top, floor] = [isSmall ? 50 : 62, h - 2 * radius - 16];
  const getX = (/** @type {number} */ column) => room / 2 + 4 + pitch * (column + 0.5 - columns / 2);
  const getFoot = (/** @type {number} */ column) => [getX(column), h - radius - 8];

  const sides = [keys.map(({ before }) => before), keys.map(({ after }) => after)];
  const getRank = (/** @type {number[]} */ owners, /** @type {number} */ key) =>
    owners.slice(0, key).filter((owner) => owner === owners[key]).length;
  const across = pitch > 44 ? 2 : 1;
  const rows =
    Math.ceil((1 + Math.max(...sides.flatMap((owners) => keys.map((_, key) => getRank(owners, key))))) / across);
  const cell = Math.min(36, (pitch - Math.min(6, pitch / 4)) / across, (floor - top - 8) / rows);
  const [from, to] = sides.map((owners) => keys.map((_, key) => {
    const rank = getRank(owners, key);
    return [getX(owners[key]) + cell * (rank % across + 0.5 - across / 2),
      floor - 4 - cell * (Math.floor(rank / across) + 0.5)];
  }));

  const namesOrigins = moved > 0 && cell > 19;
  const note = namesOrigins ? "Each dot shows where it came from." : "Each dot is a key.";
  const addition = drawAddition(scene, getFoot(servers.length), Math.max(12, radius));
  return {
    shapes: [
      drawHeading(scene, note),
      ["g", {}, shown.map((_, server) => [
        tile([getX(server), (top + floor) / 2], 0.94 * pitch, floor - top,
          { fill: tint(getInk(server), 0.1), stroke: tint(getInk(server), 0.5) }),
        drawServer(scene, server, getFoot(server), radius),
      ]), addition.shapes],
      ["g", {}, now > 1 && keys.map((key, index) => {
        const center = between(from[index], to[index], moved);
        const origin = servers[key.before].name;
        return [
          disc(center, Math.max(1.5, cell / 2 - 1), { fill: getKeyInk(scene, key) }),
          namesOrigins && label(center, origin, { size: fitSize(origin, cell - 5, 13), fill: color.stage, bold: true }),
        ];
      })],
    ],
    areas: [
      ...servers.map(({ target }, server) =>
        ({ key: getAreaKey(scene, server), target, center: getFoot(server), width: 2 * radius, height: 2 * radius })),
      ...addition.areas,
    ],
  };
}

/** A bar for each server: what it keeps, what has to move to it, and what moves needlessly. @param {Scene} scene */
function drawShares({ servers, shown, shareTitle, moved, hasMoved, isSmall, size, room, w, h, getInk }) {
  const isLabeled = servers.length <= maxLabeledServers;
  const left = room + (isSmall ? 14 : 30);
  const start = left + (isLabeled ? (isSmall ? 58 : 76) : 0);
  const pitch = Math.min(isSmall ? 32 : 44, (h - 84) / servers.length);
  const top = (h - pitch * servers.length) / 2 + 4;
  const bottom = top + pitch * servers.length;
  const fair = 1 / servers.filter(({ before, after }) => (hasMoved ? after : before) > 0).length;
  const scale =
    (w - start - (isSmall ? 8 : 24)) / Math.max(1.5 * fair, ...servers.flatMap((one) => [one.before, one.after]));
  const style = { size: Math.min(size, 0.85 * pitch), bold: true };
  const rows = shown.map(({ name, before, after, kept, needless, isOverloaded }, server) => {
    const y = top + pitch * (server + 0.5);
    const height = Math.min(24, 0.8 * pitch);
    const share = mix(before, after, moved);
    const ends = [mix(before, kept, moved), share - needless * moved, share];
    const fills = [needless > 0 && moved > 0 ? color.line : getInk(server), color.lit, color.wrong];
    const isRed = moved === 1 && isOverloaded;
    return saying(isLabeled ? `${name}: ${formatShare(hasMoved ? after : before)}` : "",
      isLabeled && before > share &&
        box(start, y - height / 2, before * scale, height, { rx: 3, fill: "none", stroke: color.line }),
      [2, 1, 0].map((layer) => box(start, y - height / 2, ends[layer] * scale, height, { rx: 3, fill: fills[layer] })),
      isLabeled && label([left, y], name, { ...style, anchor: "start", fill: getInk(server) }),
      isLabeled &&
        label([start - 5, y], formatShare(share), { ...style, anchor: "end", fill: isRed ? color.wrong : color.ink }));
  });
  const x = start + fair * scale;
  const keySize = isSmall ? 11 : 12.5;
  const needlessKey = isSmall ? [left, bottom + 28] : [left + 116, bottom + 16];
  return [
    label([left, top - 32], findFitting([shareTitle, "Share"], w - left, size), { size, anchor: "start", bold: true }),
    ["g", {}, rows],
    segment([x, top - 3], [x, bottom + 3], color.ink, 1.2, { "stroke-dasharray": "2 4" }),
    label([x, top - 12], "fair", { size: size - 1, fill: color.soft }),
    moved > 0 && legendKey([left, bottom + (isSmall ? 14 : 16)], color.lit, "had to move", keySize),
    moved > 0 && servers.some(({ needless }) => needless > 0) &&
      legendKey(needlessKey, color.wrong, "needless", keySize),
  ];
}

/** @param {Picture} picture @param {number} now @param {import("./shapes.js").View} view */
export function draw(picture, now, view) {
  const scene = createScene(picture, now, view);
  const drawWithoutRing = picture.servers.length > maxLabeledServers ? drawGrid : drawBuckets;
  const { shapes, areas } = picture.points || picture.bands ? drawRing(scene) : drawWithoutRing(scene);
  return [["g", {}, shapes], ["g", {}, now > 2 && drawShares(scene)], tapAreas(view, areas)];
}

export const seconds = () => 1.4;
