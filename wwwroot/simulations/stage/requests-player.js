// @ts-check
// Play, and the chart as a scrubber. Nothing moves until the user asks.
import { box, clamp, color, mix, part, prefersReducedMotion } from "./paint.js";
import { drawLabel, drawPath } from "./requests-marks.js";
import { advance, formatTime, locate, schedule } from "./requests-timeline.js";

/**
 * @typedef {import("./requests-timeline.js").Picture} Picture
 * @typedef {{ picture?: Picture, time?: number, isPlaying?: boolean }} State Without a time, it shows the result.
 * @typedef {{ svg: SVGElement, state: State, signal: AbortSignal, redraw: () => void,
 *   getFrame: () => { picture: Picture, time: number }, setHint: (text: string) => void }} Host
 */

const icons = { Play: "m-4 -6l10 6l-10 6z", Pause: "m-3 -6v12m7 0v-12", Next: "m-5 -5l8 5l-8 5zm11 0v10" };
/** @type {Record<string, number>} The seconds of playback that each key skips. */
const keySteps = { ArrowLeft: -0.5, ArrowDown: -0.5, ArrowRight: 0.5, ArrowUp: 0.5, Home: -Infinity, End: Infinity };
const snapPixels = 6;

/** Returns to the result when the settings change. @param {State} state @param {Picture} picture */
export const syncState = (state, picture) =>
  (state.picture === picture ? state : Object.assign(state, { picture, time: undefined, isPlaying: false }));

/** @param {import("./requests.js").Scene} scene */
export function drawControls({ picture, phase, time, view, w, h, margin, chartLeft, chartTop, isNarrow }) {
  const start = prefersReducedMotion() ? "Next" : "Play";
  const action = view.isMoving ? "Pause" : start;
  const y = (chartTop + h) / 2 - 2;
  const spokenTime = view.isMoving ? phase.from : time; // Screen readers announce every change.
  return [
    !view.hasPlayer && ["g", { key: "play", role: "button", tabindex: 0, "aria-label": action },
      // A saved picture has no style sheet, so the button disappears from it.
      box(margin, y - 22, isNarrow ? 44 : 84, 44, { rx: 22, fill: "var(--stage-ink, none)" }),
      drawPath(`M${margin + 21} ${y}${icons[action]}`, color.stage, 2.4, { fill: color.stage }),
      !isNarrow && drawLabel([margin + 53, y], action, { size: 14, fill: color.stage, bold: true })],
    box(chartLeft, chartTop, w - margin - chartLeft, h - chartTop - 2, {
      key: "scrubber", role: "slider", tabindex: 0, fill: "transparent", cursor: "ew-resize", "aria-label": "Time",
      "aria-valuenow": Math.round(100 * part(spokenTime, picture.begin, picture.end)),
      "aria-valuetext": `${formatTime(picture, spokenTime)}. ${phase.caption}`,
    }),
  ];
}

/** @param {Host} host @param {number | undefined} time */
function show({ state, getFrame, setHint, redraw }, time, isPlaying = false) {
  const frame = getFrame();
  Object.assign(state, { time, isPlaying });
  setHint(locate(frame.picture, time ?? frame.time).phase.caption);
  redraw();
}

/** @param {Host} host */
function togglePlay(host) {
  const { state, signal } = host;
  const { picture } = host.getFrame();
  let time = state.time === undefined || state.time >= picture.end ? picture.begin : state.time;
  if (state.isPlaying) {
    show(host, time);
  } else if (prefersReducedMotion()) {
    const stills = picture.phases.filter(({ caption }, index) => caption !== picture.phases[index + 1]?.caption);
    show(host, stills.find(({ to }) => to > time)?.to);
  } else {
    let previous = performance.now();
    show(host, time, true);
    requestAnimationFrame(function step(now) {
      if (state.isPlaying && state.time === time && !signal.aborted) {
        time = advance(picture, time, clamp((now - previous) / 1000, 0, 0.1));
        previous = now;
        const continues = time < picture.end && !prefersReducedMotion();
        show(host, continues ? time : undefined, continues);
        requestAnimationFrame(step);
      }
    });
  }
}

/** A single call has no width on the chart, so this snaps to it. @param {Host} host @param {MouseEvent} event */
function scrub(host, { target, clientX }) {
  const { picture } = host.getFrame();
  const { left, width } = /** @type {Element} */ (target).getBoundingClientRect();
  const time = mix(picture.begin, picture.end, part(clientX, left, left + width));
  const pixel = (picture.end - picture.begin) / width;
  const call = schedule(picture).find(({ from, to, flows }) =>
    flows.some(({ calls }) => calls) && to - from < 2 * pixel && Math.abs(to - time) < snapPixels * pixel);
  show(host, call ? mix(call.from, call.to, 0.7) : time);
}

/** @param {Host} host */
export function attach(host) {
  const { svg, signal, state } = host;
  const findRole = (/** @type {Event} */ { target }) => /** @type {Element} */ (target).closest("[role]")?.role;
  let pressedX = NaN;
  svg.style.touchAction = "pan-y pinch-zoom";
  svg.addEventListener("click", (event) => findRole(event) === "button" && togglePlay(host), { signal });
  svg.addEventListener("click", (event) => findRole(event) === "slider" && scrub(host, event), { signal });
  svg.addEventListener("pointerdown", (event) => {
    if (findRole(event) === "slider") {
      pressedX = event.clientX;
      /** @type {Element} */ (event.target).setPointerCapture(event.pointerId);
    }
  }, { signal });
  svg.addEventListener("lostpointercapture", () => { pressedX = NaN; }, { signal });
  svg.addEventListener("pointermove", (event) => {
    // A drag starts with a sideways move, so that a vertical swipe only scrolls.
    if (Math.abs(event.clientX - pressedX) > snapPixels) {
      pressedX = Infinity;
      scrub(host, event);
    }
  }, { signal });
  svg.addEventListener("keydown", (event) => {
    const { picture, time } = host.getFrame();
    if (event.key === "Enter" || event.key === " ") {
      event.preventDefault();
      event.stopPropagation(); // Under an answer, Enter also means "next question".
      togglePlay(host);
    } else if (findRole(event) === "slider" && event.key in keySteps && !event.altKey && !event.metaKey) {
      event.preventDefault();
      event.stopPropagation();
      show(host, advance(picture, state.time ?? time, keySteps[event.key]));
    }
  }, { signal });
}
