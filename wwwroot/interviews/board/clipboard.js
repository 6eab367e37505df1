import { cutMessage, label, lettersMax, parse, serialize, shapesMax, shapesOf } from "./drawing.js";
import { insert, noteOf, selection } from "./edits.js";
import { pasteDiagram } from "./import.js";

const pasteMs = 100; // within which a browser hands over its clipboard, if it does

// Copies go to the system's clipboard, so they reach another interview, too. Where a browser keeps that to itself, the
// board has its own.
export class Clipboard {
  #desk;
  #own = null;
  #isShared = false;
  #waiting = 0;

  constructor(desk) { this.#desk = desk; }

  copy() {
    const part = selection(this.#desk);
    if (shapesOf(part).length > 0) {
      this.#own = part;
      this.#isShared = false;
      this.#share(serialize(part));
      this.#desk.redraw();
    }
  }

  /** @param {string} text */
  async #share(text) {
    this.#isShared = await navigator.clipboard?.writeText(text).then(() => true, () => false) ?? false;
    this.#desk.say(
      this.#isShared ? "Copied" : "Your browser blocked copying, so you can paste this only on this board.");
  }

  // The keys for pasting were pressed.
  expect() {
    clearTimeout(this.#waiting);
    this.#waiting = setTimeout(() => this.paste(), pasteMs);
  }

  async pasteFromSystem() {
    const text = await navigator.clipboard?.readText?.().catch(() => undefined);
    if (text?.trim() || this.#own) {
      this.paste(text);
    } else {
      this.#desk.ask(text === undefined ? "Your browser blocked pasting. Add a box and paste into its label."
        : "There's no text on the clipboard.");
    }
  }

  // With the text of the system's clipboard, where there is one.
  paste(text = "") {
    clearTimeout(this.#waiting);
    const desk = this.#desk;
    if (desk.isReadOnly) {
      return;
    }

    const drawing = parse(text);
    const words = text.replaceAll("\r\n", "\n").trim();
    if (this.#own && (!this.#isShared || !words)) {
      insert(desk, this.#own, "Pasted");
    } else if (shapesOf(drawing).length > 0) {
      const shapes = shapesOf({ ...drawing, ...JSON.parse(text) });
      if (shapes.length > shapesMax) {
        desk.ask(`Nothing was pasted: the board holds up to ${shapesMax} shapes.`);
      } else if (insert(desk, drawing, "Pasted") && shapes.some((shape) => shape.text?.length > lettersMax)) {
        desk.ask(cutMessage);
      }
    } else if (label(words) && !pasteDiagram(desk, text)) {
      if (insert(desk, noteOf(label(words), desk.view.center), "Pasted") && words.length > lettersMax) {
        desk.ask(cutMessage);
      }
    }
  }
}
