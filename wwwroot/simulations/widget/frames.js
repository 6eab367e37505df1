// @ts-check
// Fetches, caches, and draws a widget's frames. The server computes every result, and scripts only display them.

/**
 * @typedef {{ text: string, hue?: number }} TextSpan
 * @typedef {object} Frame See WidgetFrame.cs.
 * @property {string} query
 * @property {string} outcome
 * @property {Record<string, string>} [controlOutcomes]
 * @property {TextSpan[]} sentence
 * @property {TextSpan[]} formula
 * @property {{ label: string, value: string }[]} figures
 * @property {string} hint
 * @property {{ kind: string }} picture
 * @property {Record<string, string>} [race]
 * @property {number} time
 * @property {string[]} taps
 * @property {number} [replayFrom]
 * @property {string} [suggestedSetting]
 * @property {string[]} [mainControls]
 * @property {boolean} hasAdvice
 * @property {string[]} steps
 * @property {string} [sandboxUrl]
 * @property {(string | null)[]} challengeHints
 */

const maxCachedFrames = 2000;
const maxFramesPerRequest = 200;
const maxUrlLength = 6000;
const timeoutMs = 30000;

/**
 * Applies a change to a query. An empty value removes its parameter, and equal settings give equal strings.
 * @param {string} query
 * @param {string} [change]
 */
export function applyChange(query, change = "") {
  const parameters = new URLSearchParams(query);
  new URLSearchParams(change).forEach((value, name) => value ? parameters.set(name, value) : parameters.delete(name));
  parameters.sort();
  return parameters.toString();
}

export class FrameStore {
  /** @type {Map<string, Frame>} */
  #frames = new Map();
  /** @type {Set<string>} */
  #prefetching = new Set();
  #url;
  #request;

  /**
   * @param {string} pageUrl The URL of the scenario's page or embed.
   * @param {Frame} first
   * @param {string} [body] JSON that the frames depend on, and that's too large for a URL.
   */
  constructor(pageUrl, first, body) {
    this.#request = body ? { method: "POST", headers: { "Content-Type": "application/json" }, body } : {};
    this.#url = new URL(pageUrl, location.href);
    this.#url.pathname += "/frames";
    this.#add(applyChange(first.query), first);
  }

  /**
   * @param {string} query
   * @param {string} [change]
   */
  get(query, change) {
    return this.#frames.get(applyChange(query, change));
  }

  /**
   * Fetches the frames that aren't cached yet.
   * @param {string} query
   * @param {string[]} changes
   * @returns {Promise<boolean>} Whether all of them arrived.
   */
  async load(query, changes) {
    const missing = changes.filter((change) => !this.get(query, change));
    try {
      while (missing.length > 0) {
        missing.splice(0, await this.#loadBatch(query, missing));
      }

      return true;
    } catch {
      return false;
    }
  }

  /**
   * Like load, but skips frames that an earlier call is still waiting for.
   * @param {string} query
   * @param {string[]} changes
   */
  async prefetch(query, changes) {
    const wanted = changes.map((change) => ({ change, key: applyChange(query, change) }))
      .filter(({ key }) => !this.#frames.has(key) && !this.#prefetching.has(key));
    wanted.forEach(({ key }) => this.#prefetching.add(key));
    await this.load(query, wanted.map(({ change }) => change));
    wanted.forEach(({ key }) => this.#prefetching.delete(key));
  }

  /**
   * @param {string} query
   * @param {string[]} changes
   * @returns {Promise<number>} How many of the changes fit into the request.
   */
  async #loadBatch(query, changes) {
    const parameters = new URLSearchParams(this.#url.search);
    parameters.set("settings", query);
    let url = `${this.#url.origin}${this.#url.pathname}?${parameters}`;
    let count = 0;
    do {
      url += `&with=${encodeURIComponent(changes[count++])}`;
    } while (count < Math.min(changes.length, maxFramesPerRequest) && url.length < maxUrlLength);

    const response = await fetch(url, { ...this.#request, signal: AbortSignal.timeout(timeoutMs) });
    if (!response.ok) {
      throw new Error(`Frames failed to load: ${response.status}`);
    }

    /** @type {Frame[]} */
    const frames = await response.json();
    frames.forEach((frame, index) => this.#add(applyChange(query, changes[index]), frame));
    return count;
  }

  /**
   * @param {string} key
   * @param {Frame} frame
   */
  #add(key, frame) {
    this.#frames.set(key, frame).set(applyChange(frame.query), frame);
    for (const oldest of this.#frames.keys()) {
      if (this.#frames.size <= maxCachedFrames) {
        break;
      }

      this.#frames.delete(oldest);
    }
  }
}

/**
 * @typedef {typeof import("../stage/paint.js") & { draw: Function, attach?: Function, getMinHeight?: Function }}
 *   Painter
 * @typedef {{ getFrame: () => Frame, change: (change: string) => void, prefetch: (changes: string[]) => void,
 *   setHint: (text: string) => void }} Widget
 */

const minWidth = 100;
const replayMs = 1800;
/** @type {Record<string, number>} */
const arrowSteps = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };
let pictureCount = 0;

/** Draws a frame with the painter for its kind of picture. A file of its own would cost each page a request. */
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
    size.observe(this.svg.parentElement ?? root);
    this.svg.addEventListener("keydown", (event) => this.#moveFocus(event), { signal });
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
      tools: this.#root.querySelector(".widget-tools"),
      state: this.#painterState,
      signal: this.#painterLifetime.signal,
      redraw: () => this.draw(),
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
