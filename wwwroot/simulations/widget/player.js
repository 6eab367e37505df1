// @ts-check
// Plays a read-only widget's picture when it first comes into view, and stops at the result.
import { clamp, listSayings, measure, mix, paint, prefersReducedMotion } from "../stage/paint.js";

const stepDurationMs = 1800;
const timelineDurationMs = 7000;
let playerCount = 0;

/** @type {(root: Element, selector: string) => HTMLElement} */
const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));

class Player {
  #id = `player${playerCount++}`;
  #button = document.createElement("button");
  #actions;
  #svg;
  #painter;
  /** @type {{ picture: { begin: number, steps?: unknown[] }, time: number }} */
  #frame;
  #animation = 0;
  /** Whether it shows only a run's setup. */
  #isStill;

  /**
   * @param {HTMLElement} root
   * @param {{ draw: Function, interpolate?: Function }} painter
   */
  constructor(root, painter) {
    this.#frame = JSON.parse(root.dataset.frame ?? "");
    this.#svg = find(root, ".widget-picture svg");
    this.#painter = painter;
    this.#isStill = "still" in root.dataset;
    this.#button.type = "button";
    this.#button.addEventListener("click", () => (this.#animation ? this.showResult() : this.play()));
    this.#actions = find(root, ".widget-actions");
    this.#actions.replaceChildren(this.#button);
    this.showResult();
  }

  play() {
    const { picture, time } = this.#frame;
    const durationMs = picture.steps ? stepDurationMs * (time - picture.begin) : timelineDurationMs;
    const startedAt = performance.now();
    const advance = () => {
      const progress = clamp((performance.now() - startedAt) / durationMs);
      if (progress < 1) {
        this.#animation = requestAnimationFrame(advance);
        const { begin } = picture;
        this.#draw(this.#painter.interpolate?.(picture, begin, time, progress) ?? mix(begin, time, progress));
      } else {
        this.showResult();
      }
    };
    cancelAnimationFrame(this.#animation);
    this.#showButton("skip");
    advance();
  }

  showResult() {
    cancelAnimationFrame(this.#animation);
    this.#animation = 0;
    this.#showButton("replay");
    this.redraw();
  }

  redraw() {
    if (this.#animation) {
      return;
    }

    const name = this.#isStill ? "Picture of the setup" : "Picture of the result";
    this.#draw(this.#frame.time);
    this.#svg.setAttribute("aria-label", [name, ...listSayings(this.#svg)].join(". "));
  }

  /** Beside an answer, the button is an icon, which the title selects and explains. @param {string} action */
  #showButton(action) {
    const text = this.#actions.getAttribute(`data-label-${action}`) ?? "";
    this.#button.textContent = text;
    this.#button.title = text;
  }

  /** @param {number} time */
  #draw(time) {
    const { width: w, height: h } = measure(this.#svg, this.#painter, this.#frame.picture);
    if (w < 100) {
      return;
    }

    const isResult = !this.#animation && !this.#isStill;
    const view = { w, h, small: w < 640, since: time, id: this.#id, isResult, isReadOnly: true };
    this.#svg.setAttribute("viewBox", `0 0 ${w} ${h}`);
    paint(this.#svg, this.#painter.draw(this.#frame.picture, time, { ...view, isMoving: this.#animation !== 0 }));
  }
}

/**
 * @param {HTMLElement} root
 * @param {AbortSignal} signal Aborts when the element is removed, or the server renders it again.
 */
export async function start(root, signal) {
  const painter = await import(`../stage/${JSON.parse(root.dataset.frame ?? "").picture.kind}.js`);
  if (signal.aborted) {
    return;
  }

  const player = new Player(root, painter);
  const size = new ResizeObserver(() => player.redraw());
  const visibility = new IntersectionObserver((entries) => {
    if (entries.at(-1)?.isIntersecting && !prefersReducedMotion() && !("still" in root.dataset)) {
      visibility.disconnect();
      player.play();
    }
  });
  for (const observer of [size, visibility]) {
    observer.observe(find(root, ".widget-picture"));
    signal.addEventListener("abort", () => observer.disconnect());
  }

  signal.addEventListener("abort", () => player.showResult());
}
