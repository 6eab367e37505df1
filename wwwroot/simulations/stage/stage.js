// <scenario-stage data-scene="{...}">: a run as moments. The page brings all of it, so playing needs no server.
// A picture is a function of the run and the time: playing, dragging, and a still image are the same thing.
import { clamp, listSayings, measure, mix, paint, write, prefersReducedMotion } from "./paint.js";

let stages = 0;

class ScenarioStage extends HTMLElement {
  static observedAttributes = ["data-scene"];

  // What another script draws on top: (places, view) => shapes. `places` has { at, reach } for each node's name.
  overlay;

  #id = `stage${stages++}`;
  #scene; #picture; #size;
  #at = -1; // counts moments: 1.5 is halfway to moment 2
  #to = 0; // the moment that is told
  #card = "moment"; // or the "last" card
  #frame = 0; #timer = 0;
  #isPlaying = false;

  constructor() {
    super();
    this.addEventListener("click", (event) => this.#press(event.target.closest(".controls button")));
    this.addEventListener("input", ({ target }) => target.matches(".track input") && this.#drag(Number(target.value)));
    this.addEventListener("change", ({ target }) => target.matches(".track input") && this.show(Math.ceil(target.value - 0.1)));
    this.addEventListener("keydown", (event) => event.target.matches(".track input") && this.#slide(event));
  }

  connectedCallback() {
    this.#size = new ResizeObserver(() => this.draw());
    this.#size.observe(this.querySelector(".floor"));
    window.Blazor?.addEventListener("enhancedload", this.#restore);
  }

  disconnectedCallback() {
    this.pause();
    cancelAnimationFrame(this.#frame);
    this.#size.disconnect();
    window.Blazor?.removeEventListener("enhancedload", this.#restore);
  }

  // Another setting is another scene: the page has changed around it by then.
  attributeChangedCallback() {
    queueMicrotask(() => this.#open());
  }

  // A page that comes again with the same scene has put the stage back to how the server sends it.
  #restore = () => this.#picture && this.querySelector(".controls").hidden && this.#open();

  get scene() { return this.#scene; }
  get step() { return this.#to; }
  get isMoving() { return this.#at < this.#to; }
  get #last() { return this.#scene.moments.length - 1; }
  get #stops() { return this.#last + (this.querySelector(".last") ? 1 : 0); }
  get #decision() { return this.#scene.moments.findIndex((moment) => moment.isKept !== undefined); }

  // With data-start, it opens at that step and waits. With data-plays too, it plays from there.
  async #open() {
    this.pause();
    cancelAnimationFrame(this.#frame);
    this.#picture = undefined;
    const scene = (this.#scene = JSON.parse(this.dataset.scene));
    const picture = await import(`./${scene.picture.kind}.js`);
    if (scene !== this.#scene || !this.isConnected) {
      return;
    }

    this.#picture = picture;
    this.querySelectorAll(".floor svg").forEach((svg) => svg.replaceChildren());
    this.querySelector(".controls").hidden = false;
    this.querySelector(".track input").max = this.#stops;
    this.removeAttribute("data-decided");
    const { start, plays } = this.dataset;
    this.show(Number(start ?? 0));
    if (!prefersReducedMotion() && (start === undefined || plays !== undefined)) {
      this.go(this.#to);
      this.play();
    } else if (!prefersReducedMotion() && "whenSeen" in this.dataset) {
      this.#playWhenSeen(scene);
    }
  }

  // With data-when-seen, it starts once half of it is on the screen, unless the reader was quicker.
  #playWhenSeen(scene) {
    const seen = new IntersectionObserver((entries) => {
      if (entries.at(-1).intersectionRatio < 0.5) return;
      seen.disconnect();
      if (scene === this.#scene && this.#to === 0) this.play();
    }, { threshold: 0.5 });
    seen.observe(this);
  }

  #press(button) {
    if (!button || !this.#picture) {
      return;
    }

    if (button.matches(".play")) {
      this.#isPlaying ? this.pause() : this.#resume();
    } else {
      this.#move(Number(button.dataset.move));
    }
  }

  #slide(event) {
    const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    if (by) {
      event.preventDefault();
      event.stopPropagation();
      this.#move(by);
    }
  }

  #move(by) {
    this.pause();
    by > 0 ? this.#advance() : this.show(this.#card === "moment" ? this.#to - 1 : this.#to);
  }

  #advance() {
    if (this.#to === this.#last) {
      this.show(this.#stops);
    } else {
      this.go(this.#to + 1);
    }
  }

  // Who presses Play has read the moment.
  #resume() {
    const isOver = this.#card === "last" || this.#to === this.#stops;
    isOver ? this.go(0) : this.#advance();
    this.play();
  }

  // A moment stays as long as its sentences take to read.
  play() {
    clearTimeout(this.#timer);
    this.#playing(this.#card === "moment" && this.#to < this.#stops);
    if (this.#isPlaying) {
      const { happens, why } = this.#scene.moments[this.#to];
      this.#timer = setTimeout(() => {
        this.#advance();
        this.play();
      }, Math.max(900 + 40 * (happens + why).length, 1000 * this.#seconds() + 1200));
    }
  }

  pause() {
    clearTimeout(this.#timer);
    this.#playing(false);
  }

  #playing(isPlaying) {
    this.#isPlaying = isPlaying;
    const button = this.querySelector(".play");
    button?.setAttribute("aria-label", isPlaying ? button.dataset.labelPause : button.dataset.labelPlay);
    button?.toggleAttribute("data-playing", isPlaying);
  }

  // The picture after a moment, whatever was shown before.
  show(to, card = to > this.#last && this.#stops > this.#last ? "last" : "moment") {
    cancelAnimationFrame(this.#frame);
    this.#card = card;
    this.#at = this.#to = clamp(to, 0, this.#last);
    this.#tell();
    this.draw();
  }

  // A moment is seen to happen. Its sentence comes first.
  go(to) {
    if (prefersReducedMotion()) {
      this.show(to);
      return;
    }

    cancelAnimationFrame(this.#frame);
    [this.#card, this.#at, this.#to] = ["moment", to - 1, to];
    this.#tell();
    const [begin, takes] = [performance.now() + (to ? 300 : 0), 1000 * this.#seconds()];
    const frame = () => {
      this.#at = to - 1 + clamp((performance.now() - begin) / takes);
      this.draw();
      this.#at < to ? (this.#frame = requestAnimationFrame(frame)) : this.show(to);
    };
    this.#frame = requestAnimationFrame(frame);
  }

  #drag(at) {
    this.pause();
    cancelAnimationFrame(this.#frame);
    this.#card = at > this.#last + 0.4 ? "last" : "moment";
    [this.#at, this.#to] = [Math.min(at, this.#last), clamp(Math.ceil(at - 0.1), 0, this.#last)];
    this.#tell();
    this.draw(at);
  }

  // The time of the picture at the end of a moment.
  #timeOf(index) {
    return index < 0 ? this.#scene.picture.begin : this.#scene.moments[index].at;
  }

  #seconds() {
    return Math.max(0.5, this.#picture.seconds(this.#scene.picture, this.#timeOf(this.#to - 1), this.#timeOf(this.#to)));
  }

  #tell() {
    const { happens, why, event } = this.#scene.moments[this.#to];
    const isDecided = this.#decision >= 0 && this.#at >= this.#decision;
    const isKept = isDecided ? this.#scene.moments[this.#decision].isKept : undefined;
    const step = `Step ${this.#to} of ${this.#last}`;
    this.toggleAttribute("data-decided", isDecided || this.hasAttribute("data-decided"));
    Object.assign(this.dataset, { card: this.#card, promise: isDecided ? (isKept ? "kept" : "broken") : "open" });
    write(this.querySelector(".promise b"),
      isDecided ? (isKept ? "✓ Invariant held" : "✕ Invariant broken") : "Invariant");
    write(this.querySelector(".promise small"), step);
    write(this.querySelector(".moment h2"), happens);
    write(this.querySelector(".moment .why"), why);
    this.querySelector(".track input").setAttribute("aria-valuetext", `${step}: ${happens}`);
    this.dispatchEvent(new CustomEvent("step", { bubbles: true, detail: { step: this.#to, event, isDecided } }));
  }

  draw(slider = this.#card === "last" ? this.#stops : this.#at) {
    const [picture, overlay] = this.querySelectorAll(".floor svg");
    const { width: w, height: h } = measure(picture, this.#picture, this.#scene?.picture);
    if (!this.#picture || w < 100 || h < 100) {
      return;
    }

    const next = Math.max(0, Math.ceil(this.#at));
    const [since, until] = [this.#timeOf(next - 1), this.#timeOf(next)];
    const share = this.#at - next + 1;
    const now = this.#picture.interpolate?.(this.#scene.picture, since, until, share) ?? mix(since, until, share);
    const drawn = [this.#scene.picture, now, { w, h, small: w < 640, since, id: this.#id, isMoving: this.isMoving }];
    paint(picture, this.#picture.draw(...drawn));
    paint(overlay, this.overlay?.(this.#picture.places?.(...drawn) ?? new Map(), drawn[2]) ?? []);
    if (this.#at === this.#to) {
      picture.setAttribute("aria-label", [this.#scene.moments[this.#to].happens, ...listSayings(picture).map((one) => `${one}.`)].join(" "));
    }

    this.querySelector(".track input").value = Math.max(0, slider);
    this.querySelectorAll(".track i").forEach((tick, index) => {
      tick.style.setProperty("--done", clamp(slider - index + 1));
      tick.classList.toggle("now", index === Math.max(0, Math.ceil(slider)));
      tick.toggleAttribute("data-breaks", index <= this.#at && this.#scene.moments[index]?.isKept === false);
    });
  }
}

customElements.define("scenario-stage", ScenarioStage);
