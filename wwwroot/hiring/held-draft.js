// @ts-check
// drafts.js holds back what was typed over an earlier state of a set. <held-draft> puts a value back if nobody
// has changed its field since. It shows any other beside the current value, and keeps it until the member has chosen.

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/** @typedef {{ key: string, name: string, typed: string, original?: string, field: Field | null }} HeldValue */

/** @param {string} key @returns {{ fields: Record<string, string[]>, originals?: Record<string, string> }} */
function readDraft(key) {
  return JSON.parse(localStorage.getItem(key) ?? '{ "fields": {} }');
}

/** @param {HeldValue} held */
function forget({ key, name }) {
  const draft = readDraft(key);
  delete draft.fields[name];
  if (Object.keys(draft.fields).length === 0) {
    localStorage.removeItem(key);
  } else {
    localStorage.setItem(key, JSON.stringify(draft));
  }
}

/**
 * Sections and draws are named by their position, so the same name may now belong to another one.
 * @param {HeldValue} held
 */
function isUntouched({ name, original, field }) {
  return field !== null && field.value === original && !/^section-|^\w+-draw-\d+-\d+$/.test(name);
}

/** @param {HeldValue} held */
function putBack({ typed, field }) {
  if (field) {
    field.value = typed;
    field.dispatchEvent(new Event("input", { bubbles: true }));
    field.dispatchEvent(new Event("change", { bubbles: true }));
  }
}

/** @param {HeldValue} held */
function describe({ typed, field }) {
  if (!field) {
    return `You typed “${typed}” for a row or a section that's gone.`;
  }

  const label = field.ariaLabel ?? field.labels?.[0]?.textContent?.trim();
  return `${label}: you typed “${typed}”, and it's now “${field.value}”.`;
}

class HeldDraft extends HTMLElement {
  #listeners = new AbortController();

  connectedCallback() {
    this.#listeners = new AbortController();
    const options = { signal: this.#listeners.signal };
    document.addEventListener("draftheld", () => this.#show(), options);
    document.addEventListener("input", (event) => this.#forgetRetyped(event), options);
    this.addEventListener("click", (event) => this.#choose(event), options);

    // The fields may come into the page right after this element.
    queueMicrotask(() => this.#show());
  }

  disconnectedCallback() {
    this.#listeners.abort();
  }

  /** @returns {HeldValue[]} */
  #list() {
    const editor = this.closest(".live:enabled");
    if (!editor) {
      return [];
    }

    return Object.keys(localStorage)
      .filter((key) => key.startsWith(`draft ${this.dataset.address}`) && key.endsWith(" held"))
      .flatMap((key) => Object.entries(readDraft(key).fields).map(([name, [typed]]) => {
        const field = /** @type {Field | null} */ (editor.querySelector(`[name="${CSS.escape(name)}"]`));
        return { key, name, typed, original: readDraft(key).originals?.[name], field };
      }));
  }

  #show() {
    // A save can arrive although its confirmation doesn't.
    this.#list().filter(({ typed, field }) => typed === field?.value).forEach(forget);

    // The draft that was just held back isn't listening to its fields yet.
    setTimeout(() => this.#putBackUntouched());
    const held = this.#list().filter((value) => !isUntouched(value));
    const lines = ["Not saved: this set has changed since you typed this.", ...held.map(describe)];
    this.querySelector("[data-lines]")?.replaceChildren(
      ...lines.map((textContent) => Object.assign(document.createElement("div"), { textContent })));
    this.hidden = held.length === 0;
  }

  #putBackUntouched() {
    const untouched = this.#list().filter(isUntouched);
    untouched.forEach(forget);
    untouched.forEach(putBack);
  }

  /** @param {Event} event */
  #forgetRetyped(event) {
    if (!this.hidden) {
      this.#list().filter(({ field }) => field === event.target).forEach(forget);
      this.#show();
    }
  }

  /** @param {Event} event */
  #choose(event) {
    const button = event.target instanceof Element ? event.target.closest("button") : null;
    if (!button) {
      return;
    }

    const held = this.#list();
    held.forEach(forget);
    this.hidden = true;
    if (button.hasAttribute("data-keep")) {
      held.forEach(putBack);
    }

    // The buttons are gone, and would take the focus with them.
    held[0]?.field?.focus();
  }
}

if (!customElements.get("held-draft")) {
  customElements.define("held-draft", HeldDraft);
}
