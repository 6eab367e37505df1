// <code-run run="json" sheet="file" editor="id" plays>: plays a run on the lines of that editor, or of the listing beside
// it. Its children tell the same run without a script; the stage is in a shadow root, which a live page leaves alone.
import { Listing } from "./listing.js";
import { Stage } from "./stage.js";

const isCalm = () => document.documentElement.dataset.motion === "reduced"
  || matchMedia("(prefers-reduced-motion: reduce)").matches;

// All runs of a page share one stylesheet. If it can't be loaded, the next run asks again.
let styles = null;
const stylesAt = (address) => styles ??= fetch(address).then((answer) => answer.text())
  .then((text) => new CSSStyleSheet().replace(text), () => { styles = null; });

export class CodeRun extends HTMLElement {
  static observedAttributes = ["run"];
  #stage = null;
  #at = 0;
  #timer = 0;
  #left = new AbortController();

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    root.addEventListener("click", ({ target }) => this.#click(target));
    root.addEventListener("keydown", (event) => this.#press(event));
  }

  get #steps() { return this.#stage.run.steps; }
  get #isLast() { return this.#at === this.#steps.length - 1; }

  get #editor() { return document.getElementById(this.getAttribute("editor")); }

  get #lines() {
    const listing = this.closest(".code-pair")?.querySelector(".code-listing");
    return this.#editor ?? (listing && new Listing(listing));
  }

  connectedCallback() { this.#stage || this.#begin(); }
  attributeChangedCallback(name, before, after) { before !== after && this.isConnected && this.#begin(); }

  disconnectedCallback() {
    clearTimeout(this.#timer);
    this.#left.abort();
    this.#stage = null;
  }

  focus(options) { this.#stage?.play.focus(options); }

  #begin() {
    this.#left.abort();
    const { signal } = this.#left = new AbortController();
    const stage = this.#stage = new Stage(JSON.parse(this.getAttribute("run")), this.dataset);
    stage.root.style.opacity = 0;
    this.shadowRoot.replaceChildren(stage.root);
    const plays = this.hasAttribute("plays") && !isCalm();
    this.#go(plays ? stage.stops[0] : this.#steps.length - 1, plays);

    const again = () => signal.aborted || this.#show();
    stylesAt(this.getAttribute("sheet")).then((sheet) => {
      this.shadowRoot.adoptedStyleSheets = sheet ? [sheet] : [];
      stage.root.style.opacity = "";
      again();
    });
    customElements.whenDefined("code-editor").then(() => setTimeout(again));
    this.#editor?.addEventListener("focusin", () => this.#play(false), { signal });
    this.#editor?.addEventListener("input", () => queueMicrotask(again), { signal });
  }

  #click(target) {
    const place = target.closest("[data-step]");
    const does = target.closest("[data-does]")?.dataset.does;
    if (place?.hasAttribute("aria-expanded")) {
      const fold = Number(place.dataset.step);
      this.#stage.opened.delete(fold) || this.#stage.opened.add(fold);
      this.#stage.drawList();
      this.#stage.list.querySelector(`[data-step="${place.dataset.step}"]`).focus({ preventScroll: true });
    }

    if (place) {
      this.#go(Number(place.dataset.step));
    } else if (does === "play") {
      this.#go(this.#isLast ? this.#stage.stops[0] : this.#at, !this.#timer);
    } else if (does) {
      this.#go(this.#neighbor(does === "next" ? 1 : -1));
    }
  }

  #press(event) {
    const { stops } = this.#stage;
    const to = { ArrowLeft: this.#neighbor(-1), ArrowRight: this.#neighbor(1), Home: stops[0], End: stops.at(-1) }[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }

    if (to !== undefined) {
      event.preventDefault();
      this.#go(to);
    }

    // The page would press its main button, or move its own player.
    (to !== undefined || ["Enter", " "].includes(event.key)) && event.stopPropagation();
  }

  #neighbor(by) {
    const { stops } = this.#stage;
    return stops[stops.indexOf(this.#at) + by] ?? this.#at;
  }

  #go(to, plays = false) {
    this.#at = to;
    this.#play(plays);
    this.#show();
  }

  // A step stays as long as it takes to read.
  #play(isOn) {
    const { told, said } = this.#steps[this.#at];
    clearTimeout(this.#timer);
    this.#timer = isOn && !this.#isLast
      ? setTimeout(() => this.#go(this.#neighbor(1), true), 1000 + 28 * [told, ...said].join(" ").length)
      : 0;
    this.#stage.showPlaying(this.#timer > 0, this.#isLast);
  }

  #show() {
    const lines = this.#lines;
    const isSame = lines?.code?.trimEnd() === this.#stage.run.code.trimEnd();
    this.#stage.show(this.#at, { showsLines: !isSame });
    isSame && lines.mark(this.#marks());
  }

  // The line of the step first, then where the other threads wait or will go on.
  #marks() {
    const { threads, verdict } = this.#stage.run;
    const { thread, line, inCheck, standings } = this.#steps[this.#at];
    const marks = new Map();
    const add = (who, place, note, kind) => {
      const mark = marks.get(place);
      const { badge, color } = threads[who];
      if (mark) {
        mark.note = [mark.note, `${badge} ${note || "is here too"}`].filter(Boolean).join(" · ");
      } else if (place > 0) {
        marks.set(place, { line: place, who: badge, color, note, kind });
      }
    };
    const noteOf = (who) => standings[who]?.note.replaceAll("`", "") ?? "";
    const isStuck = this.#isLast && verdict === "stuck";
    if (!isStuck && !inCheck) {
      add(thread, line, standings[thread]?.line === line ? noteOf(thread) : "", this.#isLast ? "bad" : "now");
    }

    standings.forEach((standing, who) => (isStuck || inCheck || who !== thread)
      && add(who, standing.line, noteOf(who), isStuck ? "bad" : undefined));
    return [...marks.values()];
  }
}
