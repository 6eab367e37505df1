// @ts-check
// The source of an import. The browser owns its text, keeps it for a reload, and tells the server when to fetch it.
// The server passes null for an editor whose dialog has closed.

/** @typedef {{ invokeMethodAsync(name: string): Promise<void> }} Server */

const typingPauseMs = 300;

/** @type {WeakMap<Element, Source>} */
const sources = new WeakMap();

class Source {
  /** The file's name, its columns, and the user's choices. */
  details = {};
  #key;
  #server;
  #timer = 0;
  #isReading = false;

  /** @param {HTMLTextAreaElement} field @param {Server} server @param {string} key */
  constructor(field, server, key) {
    this.field = field;
    this.#server = server;
    this.#key = key;
    field.addEventListener("input", () => {
      this.store();
      this.#schedule();
    });
    field.addEventListener("paste", () => {
      // Text that replaces a whole file may have another format.
      if (field.selectionEnd - field.selectionStart === field.value.length) {
        this.details = { ...this.details, fileName: null };
      }
    });
  }

  /** @param {string} fallback */
  restore(fallback) {
    this.details = JSON.parse(sessionStorage.getItem(`${this.#key}/details`) ?? "{}");
    this.field.value = sessionStorage.getItem(this.#key) ?? fallback;
  }

  store() {
    try {
      sessionStorage.setItem(this.#key, this.field.value);
      sessionStorage.setItem(`${this.#key}/details`, JSON.stringify(this.details));
    } catch {
      sessionStorage.removeItem(this.#key); // The storage is full, and an older text must not come back.
    }
  }

  #schedule() {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#notify(), typingPauseMs);
  }

  async #notify() {
    if (!this.field.isConnected) {
      return;
    }
    if (this.#isReading) {
      this.#schedule();
      return;
    }
    this.#isReading = true;
    try {
      await this.#server.invokeMethodAsync("OnInput");
    } finally {
      this.#isReading = false;
    }
  }
}

/** @param {HTMLTextAreaElement} field @param {number} number */
function selectLine(field, number) {
  const lines = field.value.split("\n");
  const start = lines.slice(0, number - 1).reduce((length, line) => length + line.length + 1, 0);
  field.setSelectionRange(start, start); // Focusing scrolls to a caret, but not to a selection.
  field.focus();
  field.setSelectionRange(start, start + (lines[number - 1]?.length ?? 0));
}

/** @param {Element} editor */
function getFileInput(editor) {
  return /** @type {HTMLInputElement} */ ([...editor.querySelectorAll("[type=file]")].at(-1));
}

/** @param {Element} editor @param {HTMLTextAreaElement} field @param {Event} event */
function handleClick(editor, field, { target }) {
  const button = target instanceof Element ? target.closest("button") : null;
  if (button?.dataset.line) {
    selectLine(field, Number(button.dataset.line));
  } else if (button?.hasAttribute("data-upload")) {
    getFileInput(editor).click();
  } else if (button?.hasAttribute("data-show-unused")) {
    /** @type {HTMLElement} */ (editor.querySelector(".unused")).focus();
  } else if (!button?.hasAttribute("aria-pressed")) {
    button?.closest("article")?.focus({ preventScroll: true }); // A card's buttons disappear when they're used.
  }
}

/**
 * Scrolls to the buttons that a click in a card brings up, once the server has drawn them.
 * @param {Event} event
 */
function revealButtons({ target }) {
  const card = target instanceof Element && target.closest("button, [role=button]")?.closest("article");
  if (!card) {
    return;
  }
  const observer = new MutationObserver(() => {
    observer.disconnect();
    card.querySelector(".import-actions, .import-done")?.scrollIntoView({ block: "nearest" });
  });
  observer.observe(card, { childList: true, subtree: true });
}

/**
 * A question's sentences are one tab stop, and so are its options. The arrow keys move among them.
 * @param {KeyboardEvent} event
 */
function handleKey(event) {
  const choices = ".import-sentence, .import-options button";
  const { target, key } = event;
  const card = target instanceof Element ? target.closest("article") : null;
  const open = card?.querySelector(".import-sentence[aria-expanded=true]");
  if (key === "Escape" && open instanceof HTMLElement) {
    open.focus();
    open.click();
    event.stopPropagation(); // Otherwise, the dialog would close, too.
  }
  if (!(target instanceof HTMLElement) || !target.matches(choices)) {
    return;
  }
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[key];
  if (step) {
    const all = /** @type {HTMLElement[]} */ ([...(card?.querySelectorAll(choices) ?? [])]);
    all[all.indexOf(target) + step]?.focus();
    event.preventDefault();
  } else if ((key === "Enter" || key === " ") && target.matches(".import-sentence")) {
    target.click();
    event.preventDefault();
  }
}

/** @param {Element} editor @param {DragEvent} event */
function handleDrag(editor, event) {
  if (!event.dataTransfer?.types.includes("Files")) {
    return;
  }
  event.preventDefault();
  if (event.type === "drop") {
    const input = getFileInput(editor);
    const first = new DataTransfer();
    first.items.add(event.dataTransfer.files[0]);
    input.files = first.files;
    input.dispatchEvent(new Event("change", { bubbles: true }));
  }
}

/** @param {HTMLElement | null} editor @param {Server} server @param {string} user @param {string | null} text */
export function connect(editor, server, user, text) {
  const field = editor?.querySelector("textarea");
  if (!editor || !field) {
    return;
  }
  const source = new Source(field, server, `import/${user}${location.pathname}`);
  source.restore(text ?? "");
  sources.set(editor, source);
  editor.addEventListener("click", (event) => handleClick(editor, field, event));
  editor.addEventListener("click", revealButtons);
  editor.addEventListener("keydown", handleKey);
  editor.addEventListener("dragover", (event) => handleDrag(editor, event));
  editor.addEventListener("drop", (event) => handleDrag(editor, event));
}

/** @param {Element | null} editor */
export function read(editor) {
  const source = editor && sources.get(editor);
  if (!source) {
    return new Blob(["null"]);
  }
  const { value, dataset } = source.field;
  const wellFormed = new TextDecoder().decode(new TextEncoder().encode(value));
  const text = value.length <= Number(dataset.maxLength) ? wellFormed : null;
  return new Blob([JSON.stringify({ ...source.details, text })]);
}

/** @param {Element | null} editor @param {string} text */
export function write(editor, text) {
  const source = editor && sources.get(editor);
  if (source) {
    source.field.value = text;
    source.field.dispatchEvent(new Event("change")); // for text-limits.js
  }
}

/** @param {Element | null} editor @param {object} details */
export function remember(editor, details) {
  const source = editor && sources.get(editor);
  if (source) {
    source.details = details;
    source.store();
  }
}
