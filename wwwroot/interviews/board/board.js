// The whiteboard of a mock interview. It needs no server: the page gives it a drawing and hears of every change.

import { parse, serialize, toMermaid } from "./drawing.js";
import { Clipboard } from "./clipboard.js";
import { readConfirmations, withConfirmations } from "./confirmations.js";
import { Desk } from "./desk.js";
import { hover, startDrag } from "./drags.js";
import { element } from "./element.js";
import { download, toSvg } from "./export.js";
import { Gestures } from "./gestures.js";
import { shortcuts } from "./help.js";
import { command, press, releaseSpace } from "./keys.js";
import { Toolbar } from "./toolbar.js";

const echoMs = 10000;
let boards = 0; // a page can have several

// <white-board label="Whiteboard" value="{...}" readonly>: the value is a drawing as JSON. A "change" event follows
// what the person does to it, not what the page does.
class WhiteBoard extends HTMLElement {
  static observedAttributes = ["value", "label", "readonly"];
  #help = element("dl", { id: `board-help-${++boards}`, class: "shortcuts", hidden: "" });
  #canvas = element("div", {
    class: "sheet", role: "application", tabindex: 0, "aria-label": "Whiteboard", "aria-describedby": this.#help.id,
  });
  #status = element("p", { role: "status" });
  #desk = new Desk(this.#canvas, {
    changed: () => this.#changed(),
    drawn: () => {
      this.#toolbar.update();
      this.dispatchEvent(new Event("boarddrawn", { bubbles: true }));
    },
    said: (text) => this.#say(text, false),
    asked: (text) => this.#say(text, true),
  });
  #clipboard = new Clipboard(this.#desk);
  #toolbar = new Toolbar(this.#desk, {
    clipboard: this.#clipboard,
    exportAs: (kind) => this.#export(kind),
    explain: () => { this.#help.hidden = !this.#help.hidden; },
  });
  #sent = []; // of late, and when
  #steering = null; // what an arrow key that is held does
  #left = new AbortController();

  get value() { return withConfirmations(this.#desk.value, this.#desk.confirmations); }

  set value(text) {
    const drawing = parse(text);
    this.#desk.confirmations = readConfirmations(text);
    if (serialize(drawing) !== this.#desk.value) {
      this.#desk.replace(drawing);
    }
  }

  get selectedBoxes() { return this.#desk.drawing.boxes.filter(({ id }) => this.#desk.selected.includes(id)); }

  fit() {
    this.#desk.view.fit();
    this.#desk.redraw();
  }

  deselect() {
    this.#desk.chosen = null;
    this.#desk.group = new Set();
    this.#desk.redraw();
  }

  confirm(fields) {
    this.#desk.confirmations = { ...this.#desk.confirmations, ...fields };
    this.#changed();
  }

  connectedCallback() {
    this.#left = new AbortController();
    const { signal } = this.#left;
    const desk = this.#desk;
    const parts = [this.#canvas, this.#toolbar.bars, this.#status, this.#help];
    this.replaceChildren(...parts);
    this.#takeEarlyValue();
    this.#explain();
    this.#listen(signal);

    const size = new ResizeObserver(() => {
      desk.view.resize();
      desk.redraw();
    });
    size.observe(this.#canvas);

    // Enhanced navigation makes the page what the server sent, which is this element without its parts.
    const content = new MutationObserver(() => {
      if (parts.some((part) => part.parentNode !== this)) {
        this.replaceChildren(...parts);
      }
    });
    content.observe(this, { childList: true });
    signal.addEventListener("abort", () => {
      size.disconnect();
      content.disconnect();
    });
    document.fonts.ready.then(() => {
      desk.view.forget();
      desk.redraw();
    });
  }

  #listen(signal) {
    const desk = this.#desk;
    const on = (name, act) => this.#canvas.addEventListener(name, act, { signal });
    const board = { start: (event) => startDrag(desk, event), redraw: () => desk.redraw() };
    new Gestures(this.#canvas, desk.view, board, signal);
    this.addEventListener("keydown", (event) => this.#press(event), { signal });
    on("keyup", (event) => this.#release(event));
    on("pointerdown", () => { this.#help.hidden = true; });
    ["pointermove", "pointerleave"].forEach((name) =>
      on(name, (event) => event.pointerType === "mouse" && event.buttons === 0 && hover(desk, event)));
    on("focusout", ({ relatedTarget }) => {
      desk.space = this.#canvas.contains(relatedTarget) ? desk.space : null;
      this.#steered();
    });
    on("focusin", ({ target }) => {
      desk.chosen = target.closest("[data-key]")?.dataset.key ?? desk.chosen;
      desk.redraw();
    });
    document.addEventListener("paste", (event) => {
      if (this.contains(document.activeElement) && !desk.isTyping) {
        event.preventDefault();
        this.#clipboard.paste(event.clipboardData.getData("text/plain"));
      }
    }, { signal });
  }

  disconnectedCallback() {
    this.#left.abort();
    this.#desk.close();
  }

  attributeChangedCallback(name, before, now) {
    if (name === "value") {
      this.#receive(now);
    } else if (name === "label") {
      this.#canvas.setAttribute("aria-label", now ?? "Whiteboard");
    } else {
      this.#desk.close();
      this.#desk.isReadOnly = now !== null;
      this.#desk.take("select");
      this.#explain();
    }
  }

  #explain() {
    this.#help.replaceChildren(...shortcuts(this.#desk.isReadOnly));
  }

  // A page may set the value before this script is there.
  #takeEarlyValue() {
    if (Object.hasOwn(this, "value")) {
      const { value } = this;
      delete this.value;
      this.value = value;
    }
  }

  // A server repeats what it has heard. By then the person may be further, and would lose a step.
  #receive(text) {
    const drawing = withConfirmations(serialize(parse(text)), readConfirmations(text));
    const echo = this.#sent.findIndex((sent) => sent.text === drawing && performance.now() - sent.at < echoMs);
    this.#sent = echo < 0 ? [] : this.#sent.slice(echo + 1);
    if (echo < 0) {
      this.value = text;
    }
  }

  #changed() {
    const now = performance.now();
    this.#sent = [...this.#sent.filter(({ at }) => now - at < echoMs), { text: this.value, at: now }];
    this.dispatchEvent(new Event("change", { bubbles: true }));
  }

  // The same words twice are news, too, which a screen reader takes from a change.
  #say(text, isShown) {
    this.#status.textContent = text && text === this.#status.textContent ? `${text}\u00a0` : text;
    this.#status.toggleAttribute("data-shown", isShown);
  }

  #press(event) {
    const { key, target } = event;
    const isOnBoard = this.#canvas.contains(target);
    const isDone = event.ctrlKey || event.metaKey ? !event.altKey && command(this.#desk, event, this.#clipboard)
      : event.altKey ? false
      : key === "Escape" && !this.#help.hidden ? this.#help.toggleAttribute("hidden")
      : isOnBoard ? press(this.#desk, event)
      : key === "Escape" && (this.#toolbar.fold() || (this.#desk.tool !== "select" && press(this.#desk, event)));
    if (isDone) {
      event.preventDefault();
      event.stopPropagation();
      if (isOnBoard && key.startsWith("Arrow") && !this.#desk.isTyping) {
        this.#steering = event.shiftKey ? "Resized" : "Moved";
      }
    }
  }

  // However long an arrow key is held, it is one change. Tab has just brought the focus here.
  #release({ key }) {
    if (key.startsWith("Arrow")) {
      this.#steered();
    } else if (key === " ") {
      releaseSpace(this.#desk);
    } else if (key === "Tab" && this.#desk.shape) {
      this.#desk.view.reveal(this.#desk.view.areaOf(this.#desk.chosen));
      this.#desk.redraw();
    }
  }

  #steered() {
    if (this.#steering) {
      const message = this.#steering;
      this.#steering = null;
      this.#desk.settle(message);
    }
  }

  async #export(kind) {
    const mermaid = toMermaid(parse(this.value));
    if (kind === "svg") {
      download(toSvg(this.#desk.view, this.getAttribute("label") ?? "Whiteboard"), "whiteboard.svg", "image/svg+xml");
    } else if (kind === "mermaid") {
      download(mermaid, "whiteboard.mmd", "text/plain");
    } else {
      const isCopied = await navigator.clipboard?.writeText(mermaid).then(() => true, () => false);
      this.#say(isCopied ? "Copied." : "Your browser blocked copying. Export a Mermaid file instead.", true);
      setTimeout(() => this.#status.removeAttribute("data-shown"), 4000);
    }
  }
}

if (!customElements.get("white-board")) {
  customElements.define("white-board", WhiteBoard);
}
