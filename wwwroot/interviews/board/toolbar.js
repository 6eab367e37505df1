import { shapesOf } from "./drawing.js";
import { addStarter, duplicate, reshape, selection, tidy } from "./edits.js";
import { element } from "./element.js";
import { icon } from "./icons.js";
import { startArrow } from "./keys.js";
import { kinds } from "./shapes.js";

const tools = {
  select: "Select", box: "Box", database: "Database", queue: "Queue", cache: "Cache", arrow: "Arrow", text: "Text",
};
const whole = { undo: "Undo", redo: "Redo", fit: "Fit", tidy: "Tidy up" };
const shapes = Object.fromEntries(["box", ...kinds].map((kind) => [`as-${kind}`, `Make it a ${kind}`]));
const selected = { several: "Select several", duplicate: "Duplicate", copy: "Copy", remove: "Delete" };
const more = { all: "Select all", paste: "Paste", starter: "Add a starter", keys: "Shortcuts" };
const exports = { svg: "SVG file", mermaid: "Mermaid file", "mermaid-text": "Copy Mermaid" };
const letters = { box: "B", database: "D", queue: "Q", cache: "C", arrow: "A", text: "T" };

function button([act, name]) {
  const picture = icon(act.replace("as-", ""));
  const named = picture ? { "aria-label": name, title: act in letters ? `${name} (${letters[act]})` : name } : {};
  return element("button", { type: "button", "data-act": act, ...named }, picture ?? name);
}

const buttons = (names) => Object.entries(names).map(button);
const bar = (name, label, ...parts) =>
  element("div", { class: `tools ${name}`, role: "group", "aria-label": label }, ...parts);

// The bars around the drawing: tools, what can be done with all of it, and with what is selected.
export class Toolbar {
  #desk;
  #board;
  #menu = element("details", {},
    element("summary", { "aria-label": "More", title: "More" }, icon("more")),
    element("div", {}, ...buttons(more), element("p", {}, "Export"), ...buttons(exports)));
  #selection = bar("of-selection", "Selection", ...buttons(shapes), ...buttons(selected));
  #blank = element("div", { class: "blank" },
    element("p", {}, `${matchMedia("(pointer: coarse)").matches ? "Double-tap" : "Double-click"} to add a box`),
    button(["starter", "Start with a basic design"]));
  bars = element("div", { class: "bars" }, this.#blank, this.#selection,
    bar("of-drawing", "Tools", ...buttons(tools), this.#menu), bar("of-all", "Drawing", ...buttons(whole)));

  // The board has a clipboard, exportAs(kind), and explain().
  constructor(desk, board) {
    this.#desk = desk;
    this.#board = board;
    this.bars.addEventListener("click", (event) => {
      const pressed = event.target.closest("button");
      if (pressed && pressed.getAttribute("aria-disabled") !== "true") {
        this.fold();
        this.#press(pressed.dataset.act, event.detail === 0);
      }
    });
    this.bars.addEventListener("focusout", ({ relatedTarget }) => {
      if (relatedTarget && !this.#menu.contains(relatedTarget)) {
        this.#menu.open = false;
      }
    });
  }

  // Closes the menu; whether it was open.
  fold() {
    const wasOpen = this.#menu.open;
    if (wasOpen) {
      this.#menu.open = false;
      this.#menu.firstChild.focus();
    }

    return wasOpen;
  }

  // Who presses a button without a pointer cannot point at a place either, so the board finds one.
  #press(act, isByKey) {
    const desk = this.#desk;
    if (act in exports) {
      this.#board.exportAs(act);
    } else if (act in shapes) {
      reshape(desk, kinds.find((kind) => act === `as-${kind}`));
    } else if (!(act in tools)) {
      this.#act(act);
    } else if (!isByKey || act === "select") {
      desk.take(act);
    } else {
      const add = { arrow: () => startArrow(desk), text: () => desk.addText() }[act];
      add ? add() : desk.addBox({ shape: kinds.find((kind) => kind === act) });
    }
  }

  #act(act) {
    const desk = this.#desk;
    const { clipboard, explain } = this.#board;
    ({
      undo: () => desk.undo(),
      redo: () => desk.redo(),
      fit: () => desk.view.fit(),
      tidy: () => tidy(desk),
      several: () => desk.takeSeveral(),
      duplicate: () => duplicate(desk),
      copy: () => clipboard.copy(),
      remove: () => desk.remove(),
      all: () => desk.selectAll(),
      paste: () => clipboard.pasteFromSystem(),
      starter: () => addStarter(desk),
      keys: explain,
    })[act]();
    desk.redraw();
  }

  // A button that can do nothing keeps the focus, so it is not disabled.
  update() {
    const { tool, sketch, drawing, isReadOnly, isTyping } = this.#desk;
    const part = selection(this.#desk);
    const [isBlank, hasPart] = [shapesOf(drawing).length === 0, shapesOf(part).length > 0];
    const can = {
      undo: sketch.hasPast, redo: sketch.hasFuture, tidy: !isBlank, all: !isBlank, duplicate: hasPart, copy: hasPart,
    };
    for (const one of this.bars.querySelectorAll("button")) {
      const { act } = one.dataset;
      if (act in tools || act === "several") {
        set(one, "aria-pressed", act === tool);
      } else if (act in shapes) {
        set(one, "aria-pressed", part.boxes.every(({ shape = "box" }) => act === `as-${shape}`));
      } else if (act in can) {
        set(one, "aria-disabled", !can[act]);
      }

      one.hidden = isReadOnly ? !(act === "fit" || act in exports) : act in shapes && part.boxes.length === 0;
    }

    const isSelecting = tool === "several" || (tool === "select" && this.#desk.selected.length > 0);
    this.#selection.hidden = isReadOnly || isTyping || !isSelecting;
    this.#blank.hidden = isReadOnly || !isBlank || tool !== "select";
  }
}

function set(one, name, value) {
  if (one.getAttribute(name) !== String(value)) {
    one.setAttribute(name, value);
  }
}
