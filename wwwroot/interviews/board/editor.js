import { lettersMax } from "./drawing.js";

// The field in which a label is typed, over its shape. Enter, Escape and Tab end it, and so does leaving it;
// Shift+Enter breaks the line.
export class Editor {
  #canvas;
  #field = document.createElement("textarea");
  #done = null;

  // Typed is called after each letter. Inserting gets new text, and returns true to keep it out.
  constructor(canvas, typed, inserting) {
    this.#canvas = canvas;
    Object.assign(this.#field, { rows: 1, enterKeyHint: "done" });
    this.#field.dataset.maxLength = lettersMax;
    this.#field.addEventListener("keydown", (event) => this.#press(event));
    this.#field.addEventListener("blur", () => {
      if (document.activeElement !== this.#field) { // else the whole window has lost the focus
        this.close();
      }
    });
    for (const name of ["paste", "beforeinput"]) { // a phone's keyboard can paste without a paste event
      this.#field.addEventListener(name, (event) => {
        const text = event.clipboardData?.getData("text/plain") ?? event.data ?? "";
        if (!event.isComposing && inserting(text)) {
          event.preventDefault();
          event.stopPropagation();
        }
      });
    }

    this.#field.addEventListener("input", (event) => {
      event.stopPropagation();
      this.#grow();
      typed();
    });
    this.#field.addEventListener("change", (event) => event.stopPropagation()); // the board has an event of that name
  }

  get isOpen() { return this.#done !== null; }
  get isTooLong() { return this.isOpen && this.text.length > lettersMax; }
  get text() { return this.#field.value; }

  // Done gets the text, and whether the focus stays on the board.
  open(label, text, done) {
    this.#done = done;
    this.#field.setAttribute("aria-label", label);
    this.#field.value = text;
    this.#canvas.append(this.#field);
  }

  focus() {
    this.#field.focus();
    this.#field.select();
  }

  // The point is the middle of the field, or of its left side.
  place({ x, y }, width, zoom, kind) {
    const { style } = this.#field;
    this.#field.dataset.kind = kind;
    style.left = `${x}px`;
    style.top = `${y}px`;
    style.width = `${Math.max(width * zoom, 88)}px`;
    const least = matchMedia("(pointer: coarse)").matches ? 16 : 12; // below 16, a phone zooms the page
    style.fontSize = `${Math.max(15 * zoom, least)}px`;
    this.#grow();
  }

  // It stays open while its text is too long for a label.
  close(staysHere = false) {
    if (this.#done && !this.isTooLong) {
      const done = this.#done;
      this.#done = null;
      this.#field.remove();
      done(this.#field.value, staysHere);
    }
  }

  #grow() {
    this.#field.style.height = "auto";
    this.#field.style.height = `${this.#field.scrollHeight}px`;
  }

  #press(event) {
    const { key } = event;
    const ends = key === "Escape" || key === "Tab" || (key === "Enter" && !event.shiftKey);
    const isComposing = event.isComposing || event.keyCode === 229; // Safari's Enter that accepts a word
    event.stopPropagation();
    if (!ends || isComposing) {
      return;
    }

    if (key !== "Tab") { // which goes on from the shape
      event.preventDefault();
    }

    if (!event.repeat) { // the key that opened the field may still be held
      this.close(true);
    }
  }
}
