import {
  describe, find, hasRoomFor, isArrow, isBox, keyOf, label, newId, put, serialize,
} from "./drawing.js";
import { Editor } from "./editor.js";
import { fitted } from "./figures.js";
import { freeSpot, grid, middle, snap } from "./geometry.js";
import { pasteDiagram } from "./import.js";
import { Sketch } from "./sketch.js";
import { View } from "./view.js";

const labeled = (shape, text) => isBox(shape) ? fitted({ ...shape, text }) : { ...shape, text };

// Everything one can do to the drawing, whether with a pointer, a key or a button.
export class Desk {
  sketch = new Sketch();
  view;
  tool = "select";
  chosen = null; // the key of a shape
  group = new Set(); // the keys of shapes that are selected together
  hovered = null; // the key of the box that the mouse is at
  space = null; // while that key is held: "held", or "used" to pan
  source = null; // the key of the box where a new arrow starts
  draft = null; // its line so far
  outline = null; // the area of a box that is being drawn
  isReadOnly = false;
  confirmations; // for running the design; they stay through edits and undos
  #canvas;
  #editor;
  #edited = null;
  #frame = 0;
  #page;

  // The page hears of what happens: changed() by the person, drawn(), said(text) for those who cannot see it, and
  // asked(text) for everyone.
  constructor(canvas, page) {
    this.#canvas = canvas;
    this.#page = page;
    this.view = new View(canvas);
    this.#editor = new Editor(canvas, () => page.changed(), (text) => pasteDiagram(this, text));
  }

  get drawing() { return this.sketch.drawing; }
  get shape() { return find(this.drawing, this.chosen); }
  get selected() { return this.group.size > 0 ? [...this.group] : this.shape ? [this.chosen] : []; }
  get isTyping() { return this.#editor.isOpen; }

  // However often it is asked for, the board is drawn once a frame.
  redraw() {
    this.#frame ||= requestAnimationFrame(() => this.paint());
  }

  paint() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    const hadFocus = this.#canvas.contains(document.activeElement);
    this.chosen = this.shape ? this.chosen : null;
    this.source = find(this.drawing, this.source) ? this.source : null;
    this.group = new Set([...this.group].filter((key) => find(this.drawing, key)));
    const { chosen, group, source, draft, outline } = this;
    const isOffering = this.tool === "select" && !this.isReadOnly && !this.isTyping && !draft && !outline;
    const offering = isOffering && group.size === 0 ? [chosen, this.hovered] : [];
    this.view.draw(this.drawing, { chosen, group, offering, source, draft, outline, edited: this.#edited });
    this.#placeEditor();
    if (hadFocus && !this.#canvas.contains(document.activeElement)) {
      this.#canvas.focus({ preventScroll: true });
    }

    this.#page.drawn();
  }

  say(text) { this.#page.said(text); }
  ask(text) { this.#page.asked(text); }

  take(tool) {
    this.tool = tool;
    this.source = this.draft = this.outline = null;
    this.say("");
    this.redraw();
  }

  // Without a keyboard: each tap selects one more shape, and a drag all that it goes around.
  takeSeveral() {
    const wasOn = this.tool === "several";
    this.take(wasOn ? "select" : "several");
    if (!wasOn) {
      this.group = new Set(this.selected);
      this.ask("Tap more shapes, or drag around them.");
    }
  }

  choose(key) {
    this.group = new Set();
    this.focus(key);
  }

  select(keys) {
    this.group = new Set(keys.length > 1 ? keys : []);
    this.focus(keys[0] ?? null);
  }

  selectAll() {
    this.select(this.view.order(this.drawing).filter((key) => !isArrow(find(this.drawing, key))));
    this.say(`${this.selected.length} selected`);
  }

  toggle(key) {
    this.group.delete(key) || this.group.add(key);
    this.say(`${this.#name(key)} ${this.group.has(key) ? "" : "not "}selected. ${this.group.size} in all.`);
  }

  focus(key) {
    this.chosen = key;
    this.paint();
    (this.view.node(key) ?? this.#canvas).focus({ preventScroll: true });
  }

  // Ends a change: it can be undone, and the page hears of it.
  settle(message) {
    if (this.sketch.settle()) {
      this.paint();
      this.view.arrange(this.drawing);
      this.say(message);
      this.#page.changed();
    }

    this.redraw();
  }

  // A drawing from the page. A box or text that is being typed into stays, even if it is gone from there.
  replace(drawing) {
    const wasWhole = this.view.isWhole();
    const wasBlank = this.view.places.length === 0;
    const edited = find(this.drawing, this.#edited);
    this.sketch.replace(drawing);
    if (edited && !find(drawing, this.#edited)) {
      isArrow(edited) ? this.close() : this.sketch.put(edited);
    }

    this.paint();
    this.view.arrange(this.drawing);
    if (wasBlank || (wasWhole && !this.view.isWhole())) {
      this.view.fit();
      this.redraw();
    }
  }

  // Without an area, a box finds a free spot near what is chosen. From is the box whose arrow leads to it.
  addBox({ area = this.#spot(), shape, from } = {}) {
    this.take("select");
    if (this.#hasRoom(from ? 2 : 1)) {
      const box = { id: newId(this, "b"), ...area, text: "", shape };
      this.sketch.put(box);
      if (find(this.drawing, from ?? null)) {
        this.sketch.put({ from, to: box.id, text: "" });
      }

      this.settle(from ? `Box added, with an arrow from ${this.#name(from)}` : `New ${shape ?? "box"}`);
      this.#begin(box.id);
    }
  }

  // A text is nothing before something is typed.
  addText(point = this.#spot()) {
    this.take("select");
    if (this.#hasRoom()) {
      const text = { id: newId(this, "t"), x: snap(point.x), y: snap(point.y), text: "" };
      this.sketch.put(text);
      this.#begin(text.id);
    }
  }

  #begin(key) {
    this.choose(key);
    this.view.bringIn(this.view.areaOf(key));
    this.edit(key);
  }

  #spot() {
    const { seen, places } = this.view;
    const near = this.view.areaOf(this.chosen) ?? { x: seen.x + grid, y: seen.y + 2 * grid };
    return freeSpot(places.map(({ area }) => area), near, seen);
  }

  #hasRoom(count = 1) {
    const hasRoom = hasRoomFor(this.drawing, count);
    if (!hasRoom) {
      this.ask("The board is full. Delete something first.");
    }

    return hasRoom;
  }

  // One end of an arrow, then the other.
  pick(key) {
    if (!isBox(find(this.drawing, key))) {
      this.ask("Arrows connect boxes. Choose a box.");
    } else if (this.source === null || this.source === key) {
      this.source = key;
      this.ask(`Arrow from ${this.#name(key)}. Choose where it ends.`);
      this.choose(key);
    } else {
      this.connect(this.source, key);
    }
  }

  connect(from, to) {
    const arrow = { from, to, text: "" };
    const key = keyOf(arrow);
    this.take("select");
    if (!find(this.drawing, key) && this.#hasRoom()) {
      this.sketch.put(arrow);
      this.settle(describe(this.drawing).get(key));
    }

    this.choose(find(this.drawing, key) ? key : from);
  }

  #name(key) { return describe(this.drawing).get(key).split(", ")[0]; }

  // The drawing as it is saved, with a label that is still being typed.
  get value() {
    const shape = this.#editor.isOpen && !this.#editor.isTooLong && find(this.drawing, this.#edited);
    const text = label(this.#editor.text).trimEnd();
    return shape && text ? serialize(put(this.drawing, labeled(shape, text))) : this.sketch.value;
  }

  edit(key) {
    const shape = find(this.drawing, key);
    if (!shape || this.isReadOnly) {
      return;
    }

    if (this.#editor.isTooLong) {
      this.#editor.focus();
      return;
    }

    this.close();
    this.#edited = key;
    const kind = isArrow(shape) ? "Arrow label" : isBox(shape) ? "Box label" : "Text";
    this.#editor.open(kind, shape.text, (text, staysHere) => this.#label(key, label(text).trimEnd(), staysHere));
    this.paint();
    this.#editor.focus();
  }

  #label(key, text, staysHere) {
    const shape = find(this.drawing, key);
    this.#edited = this.hovered = null;
    if (shape && text === "" && !isBox(shape) && !isArrow(shape)) {
      this.sketch.remove(key);
    } else if (shape && text !== shape.text) {
      this.sketch.put(labeled(shape, text));
    }

    this.settle("Label saved");
    this.#page.changed(); // also where the label is as it was: its letters were saved on the way
    if (staysHere) {
      this.choose(key);
    }
  }

  #placeEditor() {
    const shape = find(this.drawing, this.#edited);
    if (shape && this.#editor.isOpen) {
      const area = this.view.areaOf(this.#edited);
      const kind = isArrow(shape) ? "arrow" : isBox(shape) ? "box" : "text";
      const { x, y } = middle(area);
      const place = this.view.onCanvas({ x: kind === "text" ? area.x : x, y });
      const room = (this.view.size.w - place.x) / this.view.zoom;
      const width = { arrow: 160, box: area.w - 16, text: Math.min(330, room) }[kind];
      this.#editor.place(place, width, this.view.zoom, kind);
    }
  }

  close() { this.#editor.close(); }

  // Ends typing. An empty box without arrows was only added to paste into.
  discardEmptyShape() {
    const key = this.#edited;
    this.close();
    const shape = find(this.drawing, key);
    if (isBox(shape) && !shape.text && !this.drawing.arrows.some(({ from, to }) => from === key || to === key)) {
      this.sketch.remove(key);
    }
  }

  remove() {
    const { selected } = this;
    if (selected.length === 0 || this.isReadOnly) {
      return;
    }

    const name = selected.length > 1 ? `${selected.length} shapes` : this.#name(selected[0]);
    const order = this.view.order(this.drawing);
    selected.forEach((key) => this.sketch.remove(key));
    const left = order.filter((key) => find(this.drawing, key));
    const next = order.slice(order.indexOf(selected[0])).find((key) => left.includes(key)) ?? left.at(-1) ?? null;
    this.take("select");
    this.settle(`${name} deleted`);
    this.choose(next);
  }

  undo() { this.#travelled(this.sketch.undo(), "Undone"); }
  redo() { this.#travelled(this.sketch.redo(), "Redone"); }

  #travelled(hasChanged, message) {
    if (hasChanged) {
      const wasWhole = this.view.isWhole();
      this.paint();
      if (wasWhole && !this.view.isWhole()) {
        this.view.fit();
        this.redraw();
      }

      this.view.arrange(this.drawing);
      this.say(message);
      this.#page.changed();
    }
  }
}
