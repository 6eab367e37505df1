// The page around a scenario's stage. Each choice is a link: this only keeps the parts of the page at the stage's step.
import { locatePointer } from "../stage/paint.js";

const refreshMs = 120; // who steps on quickly needs no choices in between

// <scenario-page data-address>: the stage, its choices, and the event diagram.
class ScenarioPage extends HTMLElement {
  #scene; #touch; #timer; #refresh;
  #places = new Map();
  #event = -1; // the last event that the diagram shows
  #picked; // an event within the stage's step that was asked for
  #next = { focuses: "scenario-stage", scrollsUp: !location.hash }; // what to do once the page has come back

  constructor() {
    super();
    this.addEventListener("step", () => this.#follow());
    this.addEventListener("click", (event) => this.#click(event), true);
    this.addEventListener("submit", (event) => this.#submit(event.target));
    this.addEventListener("keydown", (event) => this.#key(event));
    this.addEventListener("pointermove", (event) => {
      event.target.closest(".floor")?.toggleAttribute("data-tappable", !!this.#nodeAt(event));
    });
  }

  connectedCallback() {
    if (this.#stage?.querySelector(".controls:not([hidden])")) this.#follow();
  }

  get #stage() { return this.querySelector("scenario-stage"); }
  get #choices() { return this.querySelector("#choices"); }
  get #rows() { return this.querySelector("[data-rows]")?.dataset.rows.split(" ").filter(Boolean).map(Number) ?? []; }

  // The last event of each moment; one that names none stays where the one before it was.
  get #ends() {
    const { moments } = this.#scene;
    let last = -1;
    return moments.map(({ event }, index) => (last = index === moments.length - 1 ? this.#rows.length - 1 : Math.max(last, event ?? -1)));
  }

  #follow() {
    if (this.#scene !== this.#stage.scene) this.#arrive();
    const [{ step }, ends] = [this.#stage, this.#ends];
    const isWithin = this.#picked <= ends[step] && this.#picked > (ends[step - 1] ?? -2);
    this.#picked = isWithin ? this.#picked : undefined;
    this.#mark(this.#picked ?? ends[step]);

    const at = this.#choices ? step : (this.#picked ?? ends[step]) + 1;
    this.querySelectorAll("[data-same-step]").forEach((link) => { link.href = this.#standing(link.href, at); });
    this.querySelectorAll("input[data-step]").forEach((field) => { field.value = step; });
    const address = this.#standing(this.dataset.address, at);
    this.querySelector("[data-embeds]").search = new URLSearchParams({ page: address.slice(location.origin.length) });
    if (this.#choices) this.#ask(step);
  }

  #arrive() {
    const [stage, { scrolls, scrollsUp, focuses, moves, taps }] = [this.#stage, this.#next];
    [this.#scene, this.#next] = [stage.scene, {}];
    this.#picked = Number(this.querySelector("#events")?.dataset.event ?? NaN);
    this.#refresh?.abort();
    this.#touch = undefined;
    stage.overlay = (places, view) => {
      this.#places = places;
      return this.#touch?.draw(places, view) ?? [];
    };

    const desk = this.querySelector(".desk");
    const { top, bottom } = desk.querySelector(".widget-body").getBoundingClientRect();
    const needsScroll = scrolls ? top < 0 || bottom > innerHeight : scrollsUp && top < 0;
    if (needsScroll) desk.scrollIntoView({ block: "start" });
    if (scrolls) {
      (desk.querySelector(".choice-list") ?? stage).focus({ preventScroll: true });
    } else if (focuses && !this.querySelector(".choice-list:focus-within")) {
      this.querySelector(focuses)?.focus({ preventScroll: true });
    }

    queueMicrotask(() => stage.draw());
    if (moves) queueMicrotask(() => stage.go(stage.step));
    if (this.#choices) this.#steer(desk, taps, focuses);
  }

  async #steer(desk, taps, focuses) {
    const scene = this.#scene;
    const { Touch } = await import("../stage/touch.js");
    if (scene === this.#stage?.scene) {
      this.#touch = new Touch(desk);
      this.#stage.draw();
      if (focuses) this.querySelector(focuses)?.focus({ preventScroll: true });
      if (taps) this.#touch.tap(taps);
    }
  }

  #standing(address, at) {
    const url = new URL(address, location.href);
    url.searchParams.set("at", at);
    return url.href.replaceAll("%7E", "~");
  }

  #mark(event) {
    const box = this.querySelector("[data-rows]");
    this.#event = event;
    if (!box) return;

    const y = this.#rows[event] ?? 0;
    box.dataset.now = event;
    this.querySelector("#events > .aside").dataset.says =
      [...box.querySelectorAll(`.sentences > g:nth-child(${event + 1}) tspan[dy]`)].map((line) => line.textContent).join("");
    box.querySelector(".now-row").setAttribute("y", y - 12);
    box.querySelector(".now-row").setAttribute("height", event < 0 ? 0 : 24);
    box.querySelector(".ahead").setAttribute("transform", `translate(0 ${y + 12})`);
    if (y < box.scrollTop + 24 || y > box.scrollTop + box.clientHeight - 96) box.scrollTop = y - box.clientHeight / 2;
    this.querySelectorAll(".events .trace-list li").forEach((item, index) => {
      item.ariaCurrent = index === event ? "step" : null;
    });
  }

  // The choices are those of one step: for another one, the page is asked again.
  #ask(step) {
    const isStale = Number(this.#choices.dataset.step) !== step;
    this.#choices.ariaBusy = isStale ? "true" : null;
    clearTimeout(this.#timer);
    this.#refresh?.abort();
    if (isStale) this.#timer = setTimeout(() => this.#fetch(this.#standing(this.dataset.address, step)), refreshMs);
  }

  async #fetch(address) {
    const { signal } = (this.#refresh = new AbortController());
    const updates = await window.importPageUpdates();
    const answer = await updates?.fetchPage(address, { signal });
    if (signal.aborted || !this.isConnected || !this.#choices) return;
    if (!answer?.ok) {
      this.#timer = setTimeout(() => this.#fetch(address), 3000);
      return;
    }

    const { page } = answer;
    const hadFocus = this.#choices.contains(document.activeElement);
    this.querySelectorAll("[data-part]").forEach((part) => part.replaceWith(page.getElementById(part.id) ?? part));
    if (hadFocus) this.querySelector(".choice-list").focus({ preventScroll: true });
    history.replaceState(history.state, "", address + location.hash);
    this.#stage.draw();
  }

  #click(event) {
    const { target } = event;
    const link = target.closest("a[href]");
    if (target.closest("#choices[aria-busy] a")) {
      event.preventDefault();
      event.stopPropagation();
    } else if (link?.closest("#choices")) {
      const node = document.activeElement?.closest(".touches [data-node]")?.dataset.node;
      const focuses = node ? `.touches [data-node="${CSS.escape(node)}"]` : ".choice-list";
      this.#leave({ moves: link.matches("[data-kind]"), focuses });
    } else if (link?.matches("[data-to-stage], [data-takes-over], [data-suffix]")) {
      this.#leave({ taps: this.#next.taps, scrolls: true });
    } else if (target.closest("[data-rows] .sheet")) {
      const y = event.clientY - target.closest(".sheet").getBoundingClientRect().top;
      const gaps = this.#rows.map((row) => Math.abs(row - y));
      this.#pick(gaps.indexOf(Math.min(...gaps)));
    } else if (this.#nodeAt(event)) {
      this.#next.taps = this.#nodeAt(event);
      this.querySelector("[data-takes-over]").click();
    }
  }

  #leave(next) {
    this.#next = next;
    this.#stage?.pause();
  }

  // In a story, a tap on a node begins a run of one's own.
  #nodeAt(event) {
    const floor = this.querySelector("[data-takes-over]") && event.target.closest(".floor");
    if (!floor) return undefined;
    const [pointerX, pointerY] = locatePointer(floor, event);
    return [...this.#places].find(([, { at: [x, y], reach: [rx, ry] }]) =>
      Math.abs(pointerX - x) <= rx && Math.abs(pointerY - y) <= ry)?.[0];
  }

  #submit(form) {
    this.#next = { scrolls: form.matches("[data-searches]") };
    if (form.matches("[data-searches]")) {
      const cancel = Object.assign(document.createElement("a"), { href: this.dataset.address + location.hash, textContent: "Cancel" });
      form.querySelector("[role=status]").replaceChildren("Searching, for up to 10 seconds. ", cancel);
    }
  }

  #key(event) {
    const { key, target } = event;
    const by = { ArrowUp: -1, ArrowDown: 1 }[key];
    if (!this.#stage || event.ctrlKey || event.altKey || event.metaKey) return;
    if (by && target.matches("[data-rows]")) {
      event.preventDefault();
      this.#pick(this.#event + by);
      this.querySelector("#events > [role=status]").textContent = this.querySelector(".events [aria-current=step]")?.textContent ?? "";
    } else if (/^(Home|End)$/.test(key) && target.closest(".desk") && !target.matches("input, select")) {
      event.preventDefault();
      this.#stage.pause();
      this.#stage.show(key === "Home" ? 0 : this.#scene.moments.length - 1);
    } else if (/^[1-9]$/.test(key) && target.closest("scenario-stage")) {
      this.querySelector(`#choices [data-key="${key}"]`)?.click();
    }
  }

  #pick(event) {
    if (!this.#stage) return;
    const ends = this.#ends;
    if (event < -1 || event > ends.at(-1)) return;
    this.#picked = event;
    this.#stage.pause();
    this.#stage.show(ends.findIndex((end) => end >= event));
  }
}

// The page that comes keeps open what was open.
const opened = new Set();
const folds = "scenario-page details";
const titleOf = (fold) => fold.querySelector("summary").textContent;
document.addEventListener("click", ({ target }) => {
  const fold = target.closest(`${folds} > summary`)?.parentElement;
  if (fold) opened[fold.open ? "delete" : "add"](titleOf(fold));
});
window.Blazor.addEventListener("enhancedload", () => {
  document.querySelectorAll(folds).forEach((fold) => { fold.open ||= opened.has(titleOf(fold)); });
  if (!document.querySelector("scenario-page")) opened.clear();
});

customElements.define("scenario-page", ScenarioPage);
