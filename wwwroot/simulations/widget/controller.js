// @ts-check
// Shows the frame for a widget's controls. It prefetches every frame that's one change away (a sweep), which
// colors the tracks and means that dragging doesn't wait for the network.
import { applyChange, FrameStore, WidgetPicture } from "./frames.js";
import {
  assignChanged, Control, details, find, findAll, showChallenges, showMainControls, showResult, showSavedChallenges,
} from "./view.js";

/** @typedef {import("./frames.js").Frame} Frame */

const clearView = "&selected=&seed=";

// Browsers limit how often the URL may change.
const settleMs = 150;

let pageUpdate = new AbortController();
/** @type {{ Blazor?: EventTarget }} */ (window).Blazor
  ?.addEventListener("enhancednavigationstart", () => pageUpdate.abort());

// Browsers can cache a failed import, so each retry has a new URL fragment.
let retryFragment = "";

/** @returns {Promise<typeof import("./page.js") | null>} */
const importPage = () => import(`./page.js${retryFragment}`).catch(() => {
  retryFragment = `#${Date.now()}`;
  return null;
});

export class WidgetController {
  #root;
  #signal;
  #store;
  #controls;
  /** @type {Frame} */
  #frame;
  /** The controls' values. They're ahead of the frame while it loads. */
  #query;
  /** The control in use, and the settings before that. Lowering N and raising it again then restores W. */
  #drag = { name: "", query: "" };
  /** Whether a pointer or a key is still down on a slider. */
  #isHeld = false;
  /** Whether the rest of the page waits for the slider's release. Updating it would stall the drag. */
  #isPageStale = false;
  /** Whether the details below the widget couldn't be loaded for its settings. */
  #lacksDetails = false;
  #lastRequested = 0;
  #lastShown = 0;
  #isSweeping = false;
  #needsSweep = false;
  #picture;
  /** @type {import("./race.js").RaceBoard | undefined} Takes the painter's place in a race. */
  #race;

  /**
   * @param {HTMLElement} root
   * @param {AbortSignal} signal Aborts when the element is removed, or the server renders it again.
   */
  constructor(root, signal) {
    this.#root = root;
    this.#signal = signal;
    this.#frame = JSON.parse(root.dataset.frame ?? "");
    this.#query = this.#frame.query;
    this.#store = new FrameStore(root.dataset.url ?? "", this.#frame, root.dataset.body);
    this.#picture = new WidgetPicture(root, signal, {
      getFrame: () => this.#frame,
      change: (change) => this.#change(change),
      prefetch: (changes) => this.#store.prefetch(this.#query, changes),
      setHint: (text) => assignChanged(find(root, ".widget-hint"), { textContent: text }),
    });
    const legend = Object.fromEntries(
      findAll(root, ".widget-legend i").map((key) => [key.dataset.outcome, key.parentElement?.textContent]));
    this.#controls = findAll(root, ".widget-control[data-name]").map((element) => new Control(element, legend));
    this.#listen();
    this.#showControls();
    showChallenges(root, this.#frame);
    showSavedChallenges(root);
    if (root.closest("scenario-page")) {
      this.#loadPainter(); // Elsewhere, the painter waits until the widget may come into view.
    }
  }

  #listen() {
    const options = { signal: this.#signal };
    const form = this.#root.querySelector(".widget-controls");
    form?.addEventListener("input", (event) => this.#handleInput(event), options);
    form?.addEventListener("change", (event) => this.#handleInput(event), options);
    form?.addEventListener("submit", (event) => event.preventDefault(), options);
    for (const type of ["pointerdown", "keydown"]) {
      form?.addEventListener(type, ({ target }) => {
        this.#isHeld = /** @type {Element} */ (target).closest(".widget-slider") !== null;
      }, options);
    }

    for (const type of ["pointerup", "pointercancel", "keyup", "blur"]) {
      addEventListener(type, () => this.#release(), options);
    }

    this.#root.addEventListener("click", (event) => this.#handleClick(event), options);
    this.#picture.svg?.addEventListener("keydown", (event) => {
      if (event.key === "Enter" || event.key === " ") {
        this.#handleClick(event);
      }
    }, options);
    addEventListener("online", () => this.#catchUp(), options);
    addEventListener("scroll", () => this.#loadPainter(), { ...options, once: true });

    const visibility = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting) {
        this.#loadPainter();
        this.#sweep();
      }
    });
    visibility.observe(this.#root);
    this.#signal.addEventListener("abort", () => visibility.disconnect());
  }

  #loadPainter() {
    const loading = this.#frame.race ? this.#loadRace() : this.#picture.load();
    loading.catch(() => this.#setStatus("The picture didn't load. Try reloading the page."));
  }

  async #loadRace() {
    const { RaceBoard } = await import("./race.js");
    if (this.#race || this.#signal.aborted) {
      return;
    }

    this.#race = new RaceBoard(this.#root, this.#change.bind(this), this.#signal);
    if (this.#lastShown > 0) {
      this.#race.show(this.#frame.race ?? {}); // A control changed while the module was loading.
    }
  }

  /** @param {Event} event */
  #handleInput({ type, target }) {
    const field = /** @type {HTMLInputElement} */ (target);
    const control = this.#controls.find(({ element }) => element.contains(field));
    if (!control || type !== (field.type === "number" ? "change" : "input")) {
      return;
    }

    if (field.type === "range") {
      this.#change(`${control.name}=${control.values[field.valueAsNumber]}`, control.name);
    } else if (field.type !== "number") {
      this.#change(`${control.name}=${field.value}`, control.name);
    } else if (field.validity.valid) {
      this.#change(`${control.name}=${Number(field.valueAsNumber.toFixed(6))}`, control.name);
    } else {
      const [min, max] = [field.min, field.max].map((limit) => Number(limit).toLocaleString("en-US", { maximumFractionDigits: 10 }));
      this.#setStatus(`Enter a ${field.step === "1" ? "whole " : ""}number from ${min} to ${max}.`);
    }
  }

  /** @param {MouseEvent | KeyboardEvent} event */
  #handleClick(event) {
    const selector = "[data-change], [data-preset], [data-more-settings], [data-next-challenge]";
    const target = /** @type {HTMLElement | null} */ (/** @type {Element} */ (event.target).closest(selector));
    if (!target || event.defaultPrevented || event.ctrlKey || event.metaKey) {
      return;
    }

    event.preventDefault();
    if ("moreSettings" in target.dataset) {
      const { labelMain = "", labelMore = "" } = target.dataset;
      target.textContent = this.#root.toggleAttribute("data-more") ? labelMain : labelMore;
      this.#sweep();
    } else if ("nextChallenge" in target.dataset) {
      const challenges = findAll(this.#root, ".widget-challenge");
      const next = challenges[challenges.findIndex((challenge) => challenge.contains(target)) + 1] ?? challenges[0];
      challenges.forEach((challenge) => challenge.toggleAttribute("data-current", challenge === next));
      find(next, "[data-next-challenge]").focus();
    } else {
      if (target.closest(".widget-challenge")) {
        find(this.#root, ".widget-controls").focus({ preventScroll: true }); // "Set it up" is about to disappear.
      }

      const isTap = this.#picture.svg?.contains(target) && !("instant" in target.dataset);
      this.#change(target.dataset.change ?? target.dataset.preset + clearView)
        .then(() => isTap && this.#picture.replay());
    }
  }

  /**
   * @param {string} change
   * @param {string} [controlName]
   */
  async #change(change, controlName = "") {
    if (!controlName || controlName !== this.#drag.name) {
      this.#drag = { name: controlName, query: this.#query };
    }

    const request = ++this.#lastRequested;
    const query = applyChange(this.#drag.query, change);
    this.#query = query;
    if (!this.#store.get(query)) {
      this.#root.ariaBusy = "true";
      this.#showControls();
      await this.#store.load(query, [""]);
    }

    // A late reply never replaces a newer one.
    if (request < this.#lastShown || this.#signal.aborted) {
      return;
    }

    const frame = this.#store.get(query);
    this.#lastShown = request;
    this.#setStatus(frame ? "" : "We can't reach the server, so that change was undone. Try again in a moment.");
    if (frame) {
      this.#showFrame(frame);
    }

    if (request === this.#lastRequested) {
      this.#query = this.#frame.query;
      this.#root.ariaBusy = null;
      this.#judgeChallenges();
      this.#sweep();
    }
  }

  #release() {
    if (this.#isHeld) {
      this.#isHeld = false;
      this.#judgeChallenges();
      this.#showControls();
    }

    if (this.#isPageStale) {
      this.#isPageStale = false;
      this.#updatePage(false);
    }
  }

  /** Saves what was solved offline, and loads the details that are missing. */
  #catchUp() {
    this.#judgeChallenges();
    if (this.#lacksDetails) {
      this.#updatePage(false);
    }
  }

  /** Only the settings that the user stops at count, and not those that a slider passes. */
  #judgeChallenges() {
    if (!this.#isHeld && this.#lastShown === this.#lastRequested) {
      showChallenges(this.#root, this.#frame);
      this.#root.dispatchEvent(new CustomEvent("settled", { bubbles: true, detail: this.#frame }));
      if (this.#ownsPage) {
        importPage().then((page) => page?.saveChallenges(this.#root));
      }
    }
  }

  get #ownsPage() { return this.#root.matches("scenario-page .desk"); }

  /**
   * Updates the URL, which needs no connection, and then the details below the widget.
   * @param {boolean} hasLeftPlayback Adds a history entry, so that Back returns to the user's run.
   */
  #updatePage(hasLeftPlayback) {
    if (!this.#ownsPage) {
      return;
    }

    const url = `${this.#root.dataset.url}?${this.#frame.query}`;
    if (hasLeftPlayback) {
      history.pushState(history.state, "", url);
    }

    pageUpdate.abort();
    pageUpdate = new AbortController();
    const { signal } = pageUpdate;
    setTimeout(() => signal.aborted || this.#signal.aborted || this.#refreshPage(url, signal), settleMs);
  }

  /** @param {string} url @param {AbortSignal} signal */
  async #refreshPage(url, signal) {
    history.replaceState(history.state, "", url);
    this.#lacksDetails = true; // The connection may return before this request has failed.
    const isLoaded = await (await importPage())?.refresh(url, signal);
    if (!signal.aborted) {
      this.#lacksDetails = !isLoaded;
      for (const part of findAll(document.body, details)) {
        part.hidden = !isLoaded; // They'd describe other settings.
      }
    }
  }

  /** @param {Frame} frame */
  #showFrame(frame) {
    const playback = this.#root.querySelector(".widget-playback");
    const hadFocus = playback?.contains(document.activeElement);
    playback?.remove();
    this.#root.querySelector(".choice-list")?.remove();
    this.#root.dataset.mode = "result";
    if (hadFocus) {
      find(this.#root, "[data-suffix], [data-focus=next]").focus();
    }

    if (String(frame.mainControls) !== String(this.#frame.mainControls)) {
      showMainControls(this.#root, frame.mainControls);
    }

    const isOtherKind = frame.picture.kind !== this.#frame.picture.kind;
    this.#frame = frame;
    if (isOtherKind) {
      this.#picture.clear(); // Some settings have another kind of picture.
      this.#loadPainter();
    }

    showResult(this.#root, frame);
    this.#race?.show(frame.race ?? {});
    this.#picture.draw();
    this.#isPageStale = this.#isHeld && !playback;
    if (!this.#isPageStale) {
      this.#updatePage(!!playback);
    }
  }

  /** Runs one sweep at a time, and then another if the settings changed meanwhile. */
  async #sweep() {
    this.#needsSweep = true;
    this.#root.removeAttribute("data-swept");
    this.#showControls();
    if (this.#frame.race) {
      // One move follows another quickly, so the next ones can't wait for a sweep of the controls.
      this.#store.prefetch(this.#query, this.#frame.taps);
    }

    if (this.#isSweeping) {
      return;
    }

    this.#isSweeping = true;
    while (this.#needsSweep && !this.#signal.aborted) {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))); // Paint first.
      this.#needsSweep = false;
      const query = this.#query;
      const isLoaded = await this.#loadNeighbors(query);
      if (!this.#signal.aborted) {
        this.#showControls(query, isLoaded);
        this.#root.toggleAttribute("data-swept", !this.#needsSweep);
      }
    }

    this.#isSweeping = false;
  }

  /** @param {string} query */
  async #loadNeighbors(query) {
    const listChanges = (/** @type {Control} */ { name, values }) => values.map((value) => `${name}=${value}`);
    const visible = this.#controls.filter(({ element }) => element.offsetParent);
    const dragged = visible.filter(({ name }) => name === this.#drag.name);
    return await this.#store.load(this.#drag.query, dragged.flatMap(listChanges)) && this.#store.load(query, [
      ...visible.filter((control) => !dragged.includes(control)).flatMap(listChanges),
      ...findAll(this.#root, "[data-preset]").map(({ dataset }) => dataset.preset + clearView),
      ...(this.#frame.race ? [] : this.#frame.taps),
    ]);
  }

  /**
   * @param {string} sweptQuery The settings that the tracks are drawn for.
   * @param {boolean} keepOldTracks Whether a track stays as it is until all of its frames have arrived.
   */
  #showControls(sweptQuery = this.#query, keepOldTracks = true) {
    const settings = new URLSearchParams(this.#query);
    for (const control of this.#controls) {
      const query = control.name === this.#drag.name ? this.#drag.query : sweptQuery;
      control.readOutcomes(this.#store, query, keepOldTracks);
      control.show(settings);
      if (!this.#isHeld) {
        control.hideIfInactive();
      }
    }

    const shown = this.#root.hasAttribute("data-more") ? "[data-secondary]" : ":not([data-secondary])";
    for (const key of findAll(this.#root, ".widget-legend span")) {
      const { outcome } = find(key, "i").dataset;
      key.hidden = !this.#root.querySelector(
        `.widget-control${shown}:not([data-no-effect]) i[data-outcome=${outcome}]`);
    }
  }

  /** @param {string} text */
  #setStatus(text) {
    find(this.#root, ".widget-status").textContent = text;
  }
}
