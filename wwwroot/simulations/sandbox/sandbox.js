// <sandbox-stage>: plays the stretches of a run that the server computes, and turns what people do into its acts.
import { Desk, opening } from "./desk.js";
import { layOut } from "./layout.js";
import { paint, write } from "../stage/paint.js";
import { cluster, past, span } from "./picture.js";
import { address, longestRun, readActs, Run } from "./run.js";
import { targetOf, Touch } from "./touch.js";
import { describe, seconds, sentence } from "./words.js";

const slowMotion = 4;
const stepMs = 100;

class SandboxStage extends HTMLElement {
  speed = 1;
  #plays = false;
  #frame = 0;
  #last = null;
  #actedAt = -Infinity;
  #sizes = new Map();

  get isCalm() {
    return document.documentElement.dataset.motion === "reduced"
      || matchMedia("(prefers-reduced-motion: reduce)").matches;
  }

  connectedCallback() {
    this.#start();
    this.onclick = (event) => this.#click(event.target.closest("button"));
    this.onkeydown = (event) => this.#key(event);
    this.addEventListener("toggle", () => this.redraw(), true);
    this.leaving = new AbortController();
    const unclaimed = (event) => event.target.matches("body, main") && this.#key(event);
    document.addEventListener("keydown", unclaimed, { signal: this.leaving.signal });
  }

  disconnectedCallback() {
    this.leaving.abort();
    this.resizing.disconnect();
    this.#plays = false;
  }

  // A link from this page to itself keeps the element, and puts the server's markup back into it.
  renew() {
    if (!this.moment || this.picture.firstChild) return;
    this.resizing.disconnect();
    this.#start();
  }

  #start() {
    const { system, servers, rule, seed, acts } = this.dataset;
    const plan = { system, servers, rule, seed, acts: readActs(acts) };
    const at = new URLSearchParams(location.search).get("at") ?? "";
    const isLinked = /^\d+$/.test(at);
    [this.picture, this.past, this.range] =
      [".sb-picture", ".sb-past svg", ".sb-past input"].map((one) => this.#find(one));
    this.path = location.pathname;
    this.run = new Run(plan, isLinked ? Math.min(+at, longestRun) : opening(plan), () => this.redraw());
    this.run.names = JSON.parse(this.closest("[data-names]")?.dataset.names ?? "{}");
    this.run.end = Math.max(this.run.end, plan.acts.at(-1)?.at ?? 0);
    [this.desk, this.touch] = [new Desk(this), new Touch(this.picture, this)];
    this.range.oninput = () => this.#seek(+this.range.value);
    this.range.onchange = () => this.changed();
    const offer = this.#find("[data-embeds]"); // the run moves on, so its link is written when it's reached
    offer.onfocus = offer.onpointerdown = offer.onclick = () => {
      const moment = this.#plays && !this.run.plan.acts.length ? {} : { at: Math.floor(this.run.now) };
      offer.search = new URLSearchParams({ page: `/sandbox?${address(this.run.plan, moment)}` });
    };
    this.resizing = new ResizeObserver((entries) => {
      entries.forEach(({ target, contentRect }) => this.#sizes.set(target, [contentRect.width, contentRect.height]));
      this.redraw();
    });
    [this.picture, this.past.parentElement].forEach((part) => this.resizing.observe(part));
    this.desk.show();
    const chosen = this.#find(".sb-head [aria-pressed=true]");
    chosen.parentElement.scrollLeft = chosen.offsetLeft - 60;
    this.play(!this.isCalm && !isLinked);
  }

  #find(selector) {
    return this.querySelector(selector);
  }

  play(plays) {
    [this.#plays, this.#last] = [plays, null];
    const button = this.#find("[data-do=play]");
    button.setAttribute("aria-label", plays ? button.dataset.labelPause : button.dataset.labelPlay);
    button.querySelector("path").setAttribute("d", plays ? "M8 6v12M16 6v12" : "M8 6l10 6-10 6z");
    this.redraw();
  }

  // The address bar follows the run, so that reloading loses nothing. Safari limits how often it may.
  changed() {
    this.desk.show();
    this.redraw();
    clearTimeout(this.noting);
    this.noting = setTimeout(() => {
      if (!this.isConnected || location.pathname !== this.path || "framed" in this.dataset) return;
      const query = address(this.run.plan, { at: Math.floor(this.run.now) });
      history.replaceState(history.state, "", `${this.path}?${query}`);
    }, 300);
  }

  act(kind, target) {
    try {
      if (this.run.isOver) throw new Error("This run is over. Go back a little to do something else.");
      this.run.act(kind, `${target}`);
      this.#actedAt = performance.now();
      this.desk.say("");
    } catch (refusal) {
      this.desk.say(refusal.message);
    }
    this.changed();
    return true;
  }

  tap(target) {
    const { node, link, flight } = target ?? {};
    if (node !== undefined) return this.act(this.run.is("c", "s", `${node}`) ? "s" : "c", node);
    if (link !== undefined) return this.act(this.run.is("x", "h", link) ? "h" : "x", link);
    return flight !== undefined && this.act("d", flight);
  }

  hold(target) {
    const { node, flight } = target ?? {};
    if (flight !== undefined) return this.act("g", flight);
    return Boolean(this.moment?.nodes[node]?.timer) && this.act("t", node);
  }

  #seek(at) {
    this.run.failure = null;
    this.run.seek(at);
    this.play(false);
  }

  // The one thing that helps at this moment.
  get #offer() {
    const { run } = this;
    const cuts = this.moment?.links.filter(({ isCut }) => isCut) ?? [];
    if (run.failure) return ["Try again", () => this.#seek(run.now)];
    if (run.isOver) return ["Go back a little", () => this.#seek(run.now - 1500)];
    return cuts.length ? ["Reconnect", () => cuts.forEach(({ key }) => this.act("h", key))] : null;
  }

  #click(button) {
    const { set, do: does } = button?.dataset ?? {};
    if (!set && !does) return;
    const own = {
      back: () => this.#seek(this.run.now - stepMs),
      next: () => this.#seek(this.run.now + stepMs),
      play: () => this.#toggle(),
      offer: () => this.#offer?.[1](),
      toggle: () => this.tap({ node: +button.value }),
      timeout: () => this.hold({ node: +button.value }) || this.desk.say("That server has no timer running."),
    };
    if (set) this.desk.set(set, button.value);
    else if (own[does]) own[does]();
    else this.desk[does](button.value);
    this.changed();
  }

  // At the end of a run, it plays again from just before the first act.
  #toggle() {
    const plays = !this.#plays;
    if (plays) this.#seek(this.run.isOver ? (this.run.plan.acts[0]?.at ?? 0) - 500 : this.run.now);
    this.play(plays);
  }

  #key(event) {
    const { key, target: element } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || element.matches(".sb-save input, .sb-text")) return;
    const target = targetOf(element);
    const isInUse = this.contains(element) && !element.matches("h1"); // following a link puts the focus on the heading
    const takesDigits = isInUse || document.documentElement.dataset.singleKeys !== "off";
    const isServer = /^[1-9]$/.test(key) && key <= this.moment?.members && takesDigits;
    if (key === "Enter" && target) this.tap(target);
    else if (key.toLowerCase() === (target?.node === undefined ? "d" : "t") && target) this.hold(target);
    else if (isServer) this.tap({ node: key - 1 });
    else if (key === " " && !element.matches("a, button, summary")) this.#toggle();
    else if (/^Arrow(Left|Right)$/.test(key)) this.#seek(this.run.now + (key === "ArrowLeft" ? -stepMs : stepMs));
    else return;
    event.preventDefault();
    this.changed();
  }

  redraw() {
    this.#frame ||= requestAnimationFrame((time) => {
      this.#frame = 0;
      if (!this.isConnected) return;
      this.#advance(time);
      this.#draw();
      if (this.#plays) this.redraw();
    });
  }

  // Time stands still under a finger, and slows down near a message, so that it can be caught.
  #advance(time) {
    const passed = Math.min(100, time - (this.#last ?? time));
    this.#last = time;
    if (!this.#plays) return;
    if (this.run.isOver || this.run.failure) this.play(false);
    else if (this.run.stretch && !this.touch.pressed) {
      const pace = this.moment && this.touch.near?.flight !== undefined ? 0.2 : this.speed;
      this.run.seek(this.run.now + (passed / slowMotion) * pace);
    }
  }

  #draw() {
    const { run, touch } = this;
    const isStepping = this.#plays && this.isCalm && !run.isOver;
    const fresh = run.moment(isStepping ? run.now - (run.now % stepMs) : run.now);
    const [size, moment] = [this.#sizes.get(this.picture), this.moment = fresh ?? this.moment];
    this.#find(".sb-stage").setAttribute("aria-busy", !fresh && !run.failure);
    this.#find(".sb-paused").hidden = this.#plays || run.isOver || Boolean(run.failure);
    if (fresh || run.failure) this.#speak();
    if (!moment || !size?.[0]) return;
    this.layout = layOut(moment, ...size);
    const { near, pointer, slash } = touch;
    const hadFocus = this.picture.contains(document.activeElement);
    const view =
      { near, pointer, slash, caption: this.#system.cells, servers: +run.plan.servers, isPaused: !this.#plays };
    paint(this.picture, cluster(moment, this.layout, view));
    if (hadFocus && !this.picture.contains(document.activeElement)) this.#find("[data-do=play]").focus();
    this.picture.classList.toggle("sb-near", Boolean(near));
    paint(this.past, past(run, moment.nodes.map(({ name }) => name), ...this.#sizes.get(this.past.parentElement)));
    Object.assign(this.range, { max: span(run), value: run.now, ariaValueText: seconds(run.now) });
    write(this.#find(".sb-time"), seconds(run.now));
    if (this.#find(".sb-text").closest("[open]")) describe(this.#find(".sb-text"), moment);
  }

  get #system() {
    return this.#find("[data-set=system][aria-pressed=true]").dataset;
  }

  #speak() {
    const { run, moment } = this;
    const [told, offer] = this.#find(".sb-told").children;
    const { happens, why } = sentence(run, moment);
    // A running cluster has news all the time. A screen reader gets what follows an act or a step.
    const isAwaited = !this.#plays || run.isOver || performance.now() - this.#actedAt < 3000;
    told.setAttribute("aria-live", isAwaited ? "polite" : "off");
    [happens, why].forEach((text, place) => write(told.children[place], text));
    this.#find(".sb-stage").classList.toggle("sb-broken", run.isBroken);
    const promise = run.isBroken ? ["✕ Broken", run.broken.promise] : ["Invariant", this.#system.promises];
    [...promise, moment?.score ?? ""].forEach((text, place) => write(this.#find(".sb-promise").children[place], text));
    const [label] = this.#offer ?? [];
    if (!label && offer === document.activeElement) this.#find("[data-do=play]").focus();
    offer.hidden = !label;
    if (label) write(offer, label);
  }
}

customElements.define("sandbox-stage", SandboxStage);
window.Blazor?.addEventListener("enhancedload", () => document.querySelector("sandbox-stage")?.renew());
