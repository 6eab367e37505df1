// @ts-check
// Draws a widget's frame with the painter for its kind of picture.
import { assignChanged, find } from "./view.js";

/**
 * @typedef {import("./frames.js").Frame} Frame
 * @typedef {typeof import("../stage/paint.js") & { draw: Function, attach?: Function, getMinHeight?: Function }}
 *   Painter
 * @typedef {{ getFrame: () => Frame, change: (change: string) => void, prefetch: (changes: string[]) => void }} Widget
 */

const minWidth = 100;
const replayMs = 1800;
/** @type {Record<string, number>} */
const arrowSteps = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };
let pictureCount = 0;

export class WidgetPicture {
  #id = `widget${pictureCount++}`;
  #root;
  #signal;
  #widget;
  /** @type {Painter | undefined} */
  #painter;
  #painterState = {};
  #painterLifetime = new AbortController();
  /** @type {{ frame: Frame, size: DOMRect } | undefined} The last measurement, because each one forces a layout. */
  #measured;
  /** @type {{ frame: Frame, time: number } | undefined} The time that a replay has reached. */
  #replayed;

  /** @param {HTMLElement} root @param {AbortSignal} signal @param {Widget} widget */
  constructor(root, signal, widget) {
    this.#root = root;
    this.#signal = signal;
    this.#widget = widget;
    /** @type {SVGElement | null} A race has none. */
    this.svg = root.querySelector(".widget-picture svg");
    if (!this.svg) {
      return;
    }

    const size = new ResizeObserver(() => {
      this.#measured = undefined;
      this.draw();
    });
    size.observe(find(root, ".widget-picture"));
    find(root, ".widget-picture").addEventListener("keydown", (event) => this.#moveFocus(event), { signal });
    signal.addEventListener("abort", () => {
      size.disconnect();
      this.#painterLifetime.abort();
    });
  }

  async load() {
    const { kind } = this.#widget.getFrame().picture;
    const modules = await Promise.all([import("../stage/paint.js"), import(`../stage/${kind}.js`)]);
    if (this.#painter || this.#signal.aborted || kind !== this.#widget.getFrame().picture.kind) {
      return;
    }

    this.#painter = { ...modules[0], ...modules[1] };
    this.#painterLifetime = new AbortController();
    this.#painter?.attach?.({
      ...this.#widget,
      svg: this.svg,
      tools: find(this.#root, ".widget-tools"),
      state: this.#painterState,
      signal: this.#painterLifetime.signal,
      redraw: () => this.draw(),
      setHint: (/** @type {string} */ text) => assignChanged(find(this.#root, ".widget-hint"), { textContent: text }),
    });
    this.draw();
  }

  /** Removes the painter, and all that it added. */
  clear() {
    this.#painterLifetime.abort();
    this.#painter = undefined;
    this.#painterState = {};
    this.#measured = undefined;
    this.svg?.replaceChildren();
    this.#root.querySelector(".widget-tools")?.replaceChildren();
  }

  /** Plays the picture from its fault up to the result. */
  replay() {
    const frame = this.#widget.getFrame();
    const { replayFrom, time } = frame;
    if (replayFrom === undefined || this.#painter?.prefersReducedMotion()) {
      return;
    }

    const startedAt = performance.now();
    const advance = () => {
      if (frame !== this.#widget.getFrame() || this.#signal.aborted) {
        this.#replayed = undefined;
        return;
      }

      const progress = (performance.now() - startedAt) / replayMs;
      this.#replayed = progress < 1 ? { frame, time: replayFrom + progress * (time - replayFrom) } : undefined;
      this.draw();
      if (progress < 1) {
        requestAnimationFrame(advance);
      }
    };
    advance();
  }

  draw() {
    const { svg } = this;
    const painter = this.#painter;
    if (!painter || !svg) {
      return;
    }

    const frame = this.#widget.getFrame();
    if (!this.#measured || (painter.getMinHeight && this.#measured.frame !== frame)) {
      this.#measured = { frame, size: this.#measure(painter, svg) };
    }

    const { width: w, height: h } = this.#measured.size;
    if (w < minWidth) {
      return;
    }

    const time = this.#replayed?.frame === frame ? this.#replayed.time : frame.time;
    painter.paint(svg, painter.draw(frame.picture, time, {
      w, h, small: w < 640, since: frame.time, id: this.#id, isResult: true, state: this.#painterState,
      hasPlayer: this.#root.querySelector(".widget-player") !== null,
    }));
    svg.setAttribute("aria-label", ["Picture of the result", ...painter.listSayings(svg)].join(". "));
    svg.setAttribute("role", svg.querySelector("[tabindex]") ? "group" : "img");
  }

  /** @param {Painter} painter @param {SVGElement} svg @returns {DOMRect} */
  #measure(painter, svg) {
    svg.style.removeProperty("--measured-height");
    const size = painter.measure(svg, painter, this.#widget.getFrame().picture);
    if (size.width >= minWidth) {
      svg.style.setProperty("--measured-height", `${size.height}px`);
      svg.setAttribute("viewBox", `0 0 ${size.width} ${size.height}`);
    }

    return size;
  }

  /**
   * The arrow keys reach every button of a picture, even if there are too many for Tab.
   * @param {KeyboardEvent} event
   */
  #moveFocus(event) {
    const buttons = /** @type {SVGElement[]} */ ([...this.#root.querySelectorAll(".tap-area")]);
    const index = buttons.indexOf(/** @type {SVGElement} */ (event.target));
    if (index < 0 || !(event.key in arrowSteps) || event.altKey || event.metaKey) {
      return;
    }

    event.preventDefault();
    event.stopPropagation();
    buttons.at((index + arrowSteps[event.key]) % buttons.length)?.focus();
  }
}
