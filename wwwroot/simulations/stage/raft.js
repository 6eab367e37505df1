// @ts-check
// The sandbox's Raft cluster. As a result, it keeps running. RaftScene.cs supplies the data.
import { layOut } from "../sandbox/layout.js";
import { cluster } from "../sandbox/picture.js";
import { address, ask, getMoment, longestRun, mostActs, readActs, Run, writeActs } from "../sandbox/run.js";
import { clamp, color, mix, part, prefersReducedMotion, saying } from "./paint.js";
import { label, tapAreas } from "./shapes.js";

/**
 * @typedef {{ at: number, kind: string, target: string }} Act
 * @typedef {{ id: number, name: string, up: boolean, look: { role: string, label: string } }} Server
 * @typedef {{ at: number, members: number, nodes: Server[] }} Moment
 * @typedef {{ plan: { system: string, servers: number, rule: string, seed: number, acts: string }, logCaption: string,
 *   stretch: { names: string[], broken?: object }, suggested?: number, end: number }} Picture
 * @typedef {{ picture?: Picture, run?: Run, moment?: Moment, replayPace?: number, pausesAt?: number,
 *   isPaused?: boolean }} State
 * @typedef {{ svg: SVGElement, tools: HTMLElement | null, state: State, signal: AbortSignal, redraw: () => void,
 *   getFrame: () => { picture: Picture }, change: (change: string) => void, setHint: (text: string) => void }} Host
 */

/** The cluster's milliseconds per real one. It's slow enough to follow a message. */
const pace = 0.25;
const replayMs = 2000;
/** The server replays a run from its start, so a forgotten page pauses after this much of the cluster's time. */
const maxRunningMs = 30_000;
/** A step of the story ends at most this long after its event. */
const stepMs = 260;
const minHeightWithLogs = 360;
/** From the middle of a client to the middle of the label beside it, and from there to the next server. */
const clientsLabelOffset = 76;
const clientsLabelMargin = 32;

/** @param {Picture} _picture @param {number} width */
export const getMinHeight = (_picture, width) => (width < 600 ? 400 : 290);

/** @param {Picture} picture */
const readPlan = ({ plan }) => ({ ...plan, acts: /** @type {Act[]} */ (readActs(plan.acts)) });

/** Starts the run of new settings. After a tap, it replays from there. @param {State} state @param {Picture} picture */
function syncRun(state, picture) {
  if (state.picture === picture) {
    return;
  }

  const plan = readPlan(picture);
  const tappedAt = plan.acts.at(-1)?.at ?? 0;
  const isAfterTap = state.picture && plan.acts.length === readPlan(state.picture).acts.length + 1;
  const start = isAfterTap && !state.isPaused && tappedAt < picture.end ? tappedAt : picture.end;
  state.picture = picture;
  state.run = state.isPaused ? undefined : new Run(plan, start, () => {});
  state.pausesAt = picture.end + maxRunningMs;
  state.replayPace = (picture.end - start) / replayMs;
  if (start === picture.end) {
    state.moment = undefined;
  }
}

/** @param {Host} host @param {number} elapsedMs */
function advance({ state, getFrame, redraw, setHint }, elapsedMs) {
  const { picture } = getFrame();
  syncRun(state, picture);
  const run = state.run ??= new Run(readPlan(picture), picture.end, () => {});
  if (run.failure) {
    state.moment = undefined; // Without the server, the result still stands.
  } else if (run.stretch) {
    const now = run.now ?? picture.end;
    run.seek(now + elapsedMs * (now < picture.end ? state.replayPace ?? pace : pace));
    state.moment = run.moment() ?? state.moment;
  }

  if (run.isBroken && !picture.stretch.broken) {
    setHint("An invariant has broken, so the run stops here.");
  }

  redraw();
}

/** @param {Host} host @param {HTMLButtonElement} button */
async function search({ getFrame, change, setHint, signal }, button) {
  const { picture } = getFrame();
  button.ariaBusy = "true";
  setHint("Trying random faults…");
  const found = await ask(`/sandbox/search?${address({ ...picture.plan, seed: 0, acts: [] })}`, signal)
    .catch((/** @type {Error} */ error) => error);
  button.ariaBusy = null;
  if (signal.aborted || picture !== getFrame().picture) {
    return;
  }

  if (found instanceof Error) {
    setHint(found.message);
  } else if (found.broken) {
    change(`acts=${found.acts || "none"}&cluster-seed=${found.seed}`);
  } else {
    const runs = found.tried.toLocaleString("en-US");
    const advice = picture.plan.rule === "right" ? "Try breaking a rule." : "Try fewer servers.";
    setHint(`Every invariant held in ${runs} random runs. That's evidence, not proof. ${advice}`);
  }
}

/** @param {string} textContent */
const createButton = (textContent) =>
  Object.assign(document.createElement("button"), { type: "button", className: "small", textContent });

/** @param {Host} host */
export function attach(host) {
  const { svg, tools, state, signal } = host;
  if (!tools) {
    state.isPaused = true; // A picture without controls would have no way to stop.
    return;
  }

  const searchButton = createButton("Find a way to break it");
  const pauseButton = createButton("");
  const setPaused = (/** @type {boolean} */ isPaused) => {
    state.isPaused = isPaused;
    pauseButton.textContent = tools.getAttribute(isPaused ? "data-label-resume" : "data-label-pause") ?? "";
  };
  setPaused(prefersReducedMotion());
  searchButton.addEventListener("click", () => searchButton.ariaBusy || search(host, searchButton));
  pauseButton.addEventListener("click", () => {
    state.pausesAt = (state.run?.now ?? host.getFrame().picture.end) + maxRunningMs;
    setPaused(!state.isPaused);
  });
  tools.replaceChildren(searchButton, pauseButton);

  // A tap adds to the faults that are shown, so it would drop one that's still on its way.
  for (const type of ["click", "keydown"]) {
    svg.addEventListener(type, (event) => {
      if (svg.closest("[aria-busy]") && !("key" in event && event.key === "Tab")) {
        event.preventDefault();
      }
    }, { capture: true, signal });
  }

  let isInView = false;
  const visibility = new IntersectionObserver((entries) => { isInView = Boolean(entries.at(-1)?.isIntersecting); });
  visibility.observe(svg);
  signal.addEventListener("abort", () => visibility.disconnect());

  let previous = performance.now();
  requestAnimationFrame(function step(time) {
    if (signal.aborted) {
      return;
    }

    const hasStopped = state.run?.isOver || (state.run?.failure && !state.moment);
    if (!state.isPaused && !hasStopped && isInView && !svg.closest("[data-mode=playback]")) {
      advance(host, clamp(time - previous, 0, 100));
      setPaused((state.run?.now ?? 0) > (state.pausesAt ?? Infinity));
    }

    previous = time;
    requestAnimationFrame(step);
  });
}

/** @param {Picture} picture @param {Moment} moment @param {Server} server */
function getTarget(picture, moment, { id, name, up }) {
  const act = { at: Math.floor(moment.at), kind: up ? "c" : "s", target: `${id}` };
  return {
    label: `${up ? "Crash" : "Restart"} ${name}`,
    change: `acts=${writeActs([...readPlan(picture).acts, act])}`,
    isSuggested: id === picture.suggested,
  };
}

/**
 * In the corner, a server is right below the clients, so their label goes beside them if it fits.
 * @param {Moment} moment @param {ReturnType<typeof layOut>} layout
 * @returns {[number, number]}
 */
function placeClientsLabel({ members, nodes }, { put, r, isNarrow }) {
  const [x, top] = put(members);
  const [topServerX] = put(0);
  if (x + clientsLabelOffset + clientsLabelMargin < topServerX - r) {
    return [x + clientsLabelOffset, top + 4];
  }

  return [x, put(nodes.length - 1)[1] + (isNarrow ? 21 : 27)];
}

/**
 * @param {Picture} picture @param {number} now @param {import("./shapes.js").View & { state?: State }} view
 */
export function draw(picture, now, view) {
  const { w, h, state } = view;
  if (state?.isPaused !== undefined) {
    syncRun(state, picture);
  }

  const { acts } = readPlan(picture);

  /** @type {Moment} */
  const shown = state?.moment ?? getMoment(picture.stretch, now, acts.filter(({ at }) => at <= now));
  const moment = { ...shown, nodes: shown.nodes.map((node) => ({ ...node, name: picture.stretch.names[node.id] })) };
  const takesFaults = !picture.stretch.broken && acts.length < mostActs && moment.at < longestRun;
  const hasLogs = w >= 600 || h >= minHeightWithLogs;
  const layout = layOut(moment, w, h, hasLogs);
  const servers = moment.nodes.slice(0, moment.members);
  const size = 2 * layout.r + 10;
  return [
    cluster(moment, layout, { isInert: true, caption: picture.logCaption, servers: picture.plan.servers }),
    label(placeClientsLabel(moment, layout), "clients", { size: 12, fill: color.soft, halo: true }),
    ["g", {}, servers.map(({ name, up, look }) => saying(`${name}: ${up ? `${look.role}, ${look.label}` : "down"}`))],
    tapAreas(view, (takesFaults ? servers : []).map((server) => ({
      key: `server${server.id}`, target: getTarget(picture, moment, server), center: layout.put(server.id),
      width: size, height: size,
    }))),
  ];
}

/**
 * A step's sentence comes first, so the wait before its event passes in a flash.
 * @param {Picture} _picture @param {number} since @param {number} until @param {number} share
 */
export function interpolate(_picture, since, until, share) {
  const start = Math.max(since, until - stepMs);
  return share < 0.1 ? mix(since, start, part(share, 0, 0.1)) : mix(start, until, part(share, 0.1, 1));
}

/** @param {Picture} _picture @param {number} since @param {number} until */
export const seconds = (_picture, since, until) => clamp((until - since) / 150, 0.8, 1.8);
