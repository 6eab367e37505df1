// @ts-check
// Edits the clocks' diagram by tap, drag, and keyboard. An edit only rewrites the `script` setting: the server
// validates it, and computes every timestamp.

/**
 * @import { Cell, EditorState, Picture } from "./clocks.js"
 * @typedef {{ from: string, to: string, isLost?: boolean }} NamedMessage
 * @typedef {{ query?: string, notice?: string }} Edit
 * @typedef {object} Host
 * @property {SVGSVGElement} svg
 * @property {HTMLElement} tools
 * @property {EditorState} state
 * @property {AbortSignal} signal
 * @property {() => { picture: Picture, hint: string, taps: string[] }} getFrame
 * @property {(query: string) => unknown} change
 * @property {(queries: string[]) => unknown} prefetch
 * @property {() => void} redraw
 * @property {(text: string) => void} setHint
 */

const eventNames = [..."abcdefghijkmnpqrstuvwxyz"]; // l and o look like digits.
const tools = ["Compare", "Connect", "Remove"];
/** @type {Record<string, number[] | undefined>} */
const arrowKeys = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] };
let editorCount = 0;

/** @param {Cell} first @param {Cell} second */
const isSameCell = (first, second) => first.process === second.process && first.column === second.column;

/** A copy of the diagram, to which one edit is made. */
class Diagram {
  #picture;
  #events;
  /** @type {NamedMessage[]} */
  #messages;

  /** @param {Picture} picture */
  constructor(picture) {
    this.#picture = picture;
    this.#events = [...picture.events];
    this.#messages = picture.messages.map(({ from, to, droppedAt }) =>
      ({ from: picture.events[from].name, to: picture.events[to].name, isLost: droppedAt !== undefined }));
  }

  /** @param {Cell} cell @returns {Edit} */
  addEvent(cell) {
    return this.#toEdit([this.#ensureEvent(cell)]);
  }

  /** @param {Cell} start @param {Cell} end @returns {Edit} */
  addMessage(start, end) {
    if (isSameCell(start, end)) return {};
    if (start.process === end.process) return { notice: "Send the message to another process." };
    if (end.column <= start.column) return { notice: "A message arrives after it's sent. Aim farther right." };
    const from = this.#ensureEvent(start);
    const to = this.#ensureEvent(end);
    this.#messages = this.#messages.filter((message) => message.to !== to || !message.isLost);
    if (this.#messages.some((message) => message.to === to)) {
      return { notice: `Event ${to} already receives a message. Pick another.` };
    }

    const { maxMessages } = this.#picture;
    if (this.#messages.length >= maxMessages) return { notice: `A diagram has at most ${maxMessages} messages.` };
    this.#messages.push({ from, to });
    return this.#toEdit([from, to]);
  }

  /** @param {Cell} cell @returns {Edit} */
  removeEvent(cell) {
    const name = this.#findName(cell);
    const { minEvents } = this.#picture;
    if (!name) return {};
    if (this.#events.length <= minEvents) return { notice: `Keep at least ${minEvents} events to compare.` };
    this.#events = this.#events.filter((event) => event.name !== name);
    this.#messages = this.#messages.filter(({ from, to }) => from !== name && to !== name);
    return this.#toEdit([]);
  }

  /** @param {Cell} cell */
  #findName(cell) {
    return this.#events.find((event) => isSameCell(event, cell))?.name;
  }

  /** @param {Cell} cell */
  #ensureEvent(cell) {
    const existing = this.#findName(cell);
    if (existing) return existing;
    const [name] = eventNames.filter((candidate) => this.#events.every((event) => event.name !== candidate));
    this.#events.push({ ...cell, name });
    return name;
  }

  /** @param {string[]} selected */
  #toEdit(selected) {
    const events = this.#events.toSorted((first, second) => first.column - second.column);
    const processes = this.#picture.processes.map((_, process) =>
      events.filter((event) => event.process === process).map(({ name, column }) => name + (column + 1)).join(""));
    const script = [...processes, ...this.#messages.map(({ from, to }) => from + to)].join("-");

    // The switches go by position, so they have to follow their messages when one is removed.
    const switches = this.#picture.switches.map((name, index) =>
      `${name}=${this.#messages[index]?.isLost ? "off" : "on"}`);
    return { query: [`script=${script}`, ...switches, `selected=${selected.join(".")}`].join("&") };
  }
}

/** @param {EventTarget | null} target @returns {Cell | undefined} */
function findCell(target) {
  const button = target instanceof Element && target.closest("[data-column]");
  if (!(button instanceof SVGElement)) return undefined;
  return { process: Number(button.dataset.process), column: Number(button.dataset.column) };
}

/** @param {string} tag @param {object} properties @param {(Node | string)[]} children */
function createElement(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

class Editor {
  #host;
  #tool = tools[0];
  /** @type {Cell | undefined} */
  #dragStart;
  /** @type {Promise<unknown>} */
  #pending = Promise.resolve();
  #prefetchRequest = 0;

  /** @param {Host} host */
  constructor(host) {
    this.#host = host;
  }

  start() {
    const { svg, signal } = this.#host;
    this.#host.tools.replaceChildren(this.#createToolPicker());
    svg.addEventListener("click", (event) => this.#tap(findCell(event.target)), { signal });
    svg.addEventListener("keydown", (event) => this.#handleKey(event), { signal });
    svg.addEventListener("pointerenter", () => this.#prefetch(), { signal });
    svg.addEventListener("pointerdown", (event) => this.#startDrag(event), { signal });

    // The page still scrolls from anywhere between the cells.
    svg.addEventListener("touchmove", (event) => {
      if (this.#dragStart && event.cancelable) event.preventDefault();
    }, { signal, passive: false });
    addEventListener("pointermove", (event) => this.#drag(event), { signal });
    addEventListener("pointerup", () => this.#drop(), { signal });
    addEventListener("pointercancel", () => this.#endDrag(), { signal });
    this.#watchFrames();
  }

  /** Another control can bring a new frame, whose hint only fits the default tool. */
  #watchFrames() {
    let shown = this.#host.getFrame();
    const observer = new MutationObserver(() => {
      if (shown === this.#host.getFrame()) return;
      shown = this.#host.getFrame();
      this.#host.setHint(this.#getHint());
      this.#prefetchAfterPaint();
    });
    observer.observe(this.#host.svg, { attributeFilter: ["aria-label"] });
    this.#host.signal.addEventListener("abort", () => observer.disconnect());
  }

  get #buttons() {
    return [...this.#host.svg.querySelectorAll("[data-column]")];
  }

  #copyDiagram() {
    return new Diagram(this.#host.getFrame().picture);
  }

  #createToolPicker() {
    const name = `clocks-tool-${editorCount++}`;
    const label = "Tap events to";
    const note = createElement("small", {}, "or use arrow keys and Enter");
    const options = tools.map((tool) => {
      const input = createElement("input", { type: "radio", name, checked: tool === this.#tool });
      input.addEventListener("change", () => this.#enqueue(() => {
        this.#tool = tool;
        this.#host.state.sender = undefined;
        return { query: "" }; // Returns from playback to the result.
      }));
      return createElement("label", {}, input, tool);
    });
    return createElement("div", { className: "widget-control" },
      createElement("span", { className: "widget-label" }, label, " ", note),
      createElement("div", { className: "widget-options", role: "radiogroup", ariaLabel: label }, ...options));
  }

  /** Each edit builds on the result of the last one, so none is lost on a slow network. @param {() => Edit} edit */
  #enqueue(edit) {
    this.#pending = this.#pending.then(async () => {
      const { query, notice } = edit();
      if (query !== undefined) await this.#host.change(query);
      this.#host.redraw();
      this.#host.setHint(notice ?? this.#getHint());
      this.#prefetchAfterPaint();
    }).catch(reportError);
  }

  #getHint() {
    if (this.#tool === "Compare") return this.#host.getFrame().hint;
    if (this.#tool === "Remove") return "Tap an event to remove it, along with its messages.";
    return this.#host.state.sender ? "Now tap where it arrives." : "Tap where the message starts.";
  }

  /** What a tap would do. @param {Cell} cell @returns {Edit} */
  #planTap(cell) {
    const { sender } = this.#host.state;
    if (this.#tool === "Remove") return this.#copyDiagram().removeEvent(cell);
    if (this.#tool === "Connect") return sender ? this.#copyDiagram().addMessage(sender, cell) : {};
    const { picture, taps } = this.#host.getFrame();
    const index = picture.events.findIndex((event) => isSameCell(event, cell));
    return index < 0 ? this.#copyDiagram().addEvent(cell) : { query: taps[index] };
  }

  #prefetchAfterPaint() {
    cancelAnimationFrame(this.#prefetchRequest);
    this.#prefetchRequest = requestAnimationFrame(() => setTimeout(() => this.#prefetch()));
  }

  /** @param {(cell: Cell) => Edit} plan */
  #prefetch(plan = (cell) => this.#planTap(cell)) {
    const cells = this.#buttons.flatMap((button) => findCell(button) ?? []);
    this.#host.prefetch(cells.flatMap((cell) => plan(cell).query ?? []));
  }

  /** @param {Cell | undefined} cell */
  #tap(cell) {
    if (!cell) return;
    const { state } = this.#host;
    state.focus = cell;
    this.#enqueue(() => {
      const edit = this.#planTap(cell);
      state.sender = this.#tool === "Connect" && !state.sender ? cell : undefined;
      return edit;
    });
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const cell = findCell(event.target);
    const move = arrowKeys[event.key];
    if (!cell || event.altKey || event.ctrlKey || event.metaKey) return;
    if (move) {
      this.#focus({ process: cell.process + move[0], column: cell.column + move[1] });
    } else if (event.key === "Enter" || event.key === " ") {
      this.#tap(cell);
    } else if (event.key === "Delete" || event.key === "Backspace") {
      this.#enqueue(() => this.#copyDiagram().removeEvent(cell));
    } else if (event.key === "Escape") {
      this.#endDrag();
      this.#tap(this.#host.state.sender); // A second tap on the sender cancels the message.
    } else {
      return;
    }

    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {Cell} cell */
  #focus(cell) {
    const button = this.#host.svg.querySelector(`[data-process="${cell.process}"][data-column="${cell.column}"]`);
    if (!(button instanceof SVGElement)) return;
    this.#host.state.focus = cell;
    this.#host.redraw();
    button.focus();
    this.#prefetch();
  }

  /** @param {PointerEvent} event */
  #startDrag({ button, target }) {
    const from = button === 0 ? findCell(target) : undefined;
    this.#dragStart = from;
    if (from) this.#prefetch((cell) => this.#copyDiagram().addMessage(from, cell));
  }

  /** @param {PointerEvent} event */
  #drag({ clientX, clientY }) {
    const from = this.#dragStart;
    if (!from) return;
    const distances = this.#buttons.map((button) => button.getBoundingClientRect())
      .map(({ x, y, width, height }) => Math.hypot(x + width / 2 - clientX, y + height / 2 - clientY));
    const to = findCell(this.#buttons[distances.indexOf(Math.min(...distances))]) ?? from;
    const { state } = this.#host;
    if (isSameCell(to, state.draft?.to ?? from)) return;
    const isValid = Boolean(this.#copyDiagram().addMessage(from, to).query);
    state.draft = isSameCell(from, to) ? undefined : { from, to, isValid };
    this.#host.redraw();
  }

  #drop() {
    const { draft } = this.#host.state;
    this.#endDrag();
    if (draft) this.#enqueue(() => this.#copyDiagram().addMessage(draft.from, draft.to));
  }

  #endDrag() {
    this.#dragStart = undefined;
    if (!this.#host.state.draft) return;
    this.#host.state.draft = undefined;
    this.#host.redraw();
  }
}

/** @param {Host} host */
export function attach(host) {
  new Editor(host).start();
}
