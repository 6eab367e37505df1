// @ts-check
// What the set's page and the question pane can't leave to the server.

/** @param {Event} event @param {string} selector */
function findTarget(event, selector) {
  return event.target instanceof Element ? event.target.closest(selector) : null;
}

/** A reload opens the question that was being edited. @param {string} id */
function rememberQuestion(id) {
  const url = new URL(location.href);
  if (document.querySelector(".set-workspace") && url.searchParams.get("question") !== id) {
    url.searchParams.set("question", id);
    history.replaceState(history.state, "", url);
  }
}

document.addEventListener("keydown", (event) => {
  // These keys select or move a row, instead of scrolling.
  if (["ArrowUp", "ArrowDown"].includes(event.key) && findTarget(event, ".set-row > button")) {
    event.preventDefault();
  }

  // Enter goes to the next option or rubric point. Shift+Enter starts a new line.
  const field = findTarget(event, ".option-list textarea");
  if (field && event.key === "Enter" && !event.shiftKey && !event.isComposing) {
    event.preventDefault();
    const stops = [...field.closest(".option-list")?.querySelectorAll("textarea, [data-adds-line]") ?? []];
    const next = /** @type {HTMLElement} */ (stops[stops.indexOf(field) + 1]);
    next.focus();
    next.click();
  }
});

// The last row's button goes away with its row, and would take the focus with it.
document.addEventListener("click", (event) => {
  const button = findTarget(event, ".option-list .remove");
  const buttons = [...button?.closest(".option-list")?.querySelectorAll(".remove") ?? []];
  if (button === buttons.at(-1)) {
    /** @type {HTMLElement | undefined} */ (buttons.at(-2))?.focus();
  }
});

document.addEventListener("input", (event) => {
  if (findTarget(event, ".autosave .mud-radio")) {
    // A click saves it. As a draft, it would be sent again, but under a name that's new on every page.
    event.stopPropagation();
  } else if (findTarget(event, ".question-pane:not([hidden]) [name]:not([name=basis])")) {
    // The browser's draft also names the text that was edited, so that restoring it can't overwrite a newer one.
    // A refused draft keeps the name that it has, because the pane may have loaded that newer text.
    const pane = findTarget(event, ".question-pane");
    const basis = pane?.querySelector("[name=basis]");
    if (!pane?.querySelector("saved-draft[refused]:not([data-state=clean], [data-state=saved])")) {
      basis?.dispatchEvent(new Event("input", { bubbles: true }));
    }

    rememberQuestion(basis?.getAttribute("data-question") ?? "");
  }
}, true);

// Blazor doesn't let a change bubble, so an AutosaveRegion gets its own, after those of its fields.
// Each has a number, which the server's confirmation repeats, so that an earlier save can't confirm a later change.
let changeCount = 0;
document.addEventListener("change", (event) => {
  const region = findTarget(event, ".autosave");
  if (region) {
    queueMicrotask(() => {
      const value = String(++changeCount);
      region.setAttribute("data-last-change", value);
      Object.assign(region, { value }).dispatchEvent(new Event("change"));
    });
  }
});

/**
 * @typedef {object} Draft The part of a draft that this script uses.
 * @property {string} address
 * @property {string} state
 * @property {boolean} isUnsaved
 * @property {boolean} isStored Whether the browser's storage has text for it.
 * @property {Element} [form]
 * @property {{ all: Map<string, Draft> }} constructor
 */

/**
 * @typedef {object} Drafts The part of drafts.js that this script uses.
 * @property {(prefix: string) => Draft[]} at The loaded drafts.
 * @property {(prefix: string) => string[]} listStored The addresses of the drafts in the browser's storage.
 */

/**
 * <unsaved-edits data-prefix="address"> tells the server which questions have text that only the browser has. The
 * server then keeps a pane open for each, and the pane sends it.
 */
class UnsavedEdits extends HTMLElement {
  /** @type {string | null} The last report, which Blazor reads from the change event. */
  value = null;
  /** @type {string[]} What earlier pages have left. */
  #stored = [];
  #observer = new MutationObserver(() => this.#report());
  #listeners = new AbortController();

  get #prefix() { return this.dataset.prefix ?? ""; }
  get #drafts() { return /** @type {{ drafts: Drafts }} */ (/** @type {unknown} */ (window)).drafts; }

  async connectedCallback() {
    await customElements.whenDefined("saved-draft");
    const workspace = this.closest(".live:enabled");
    if (workspace && this.isConnected) {
      this.#observer.observe(workspace, { subtree: true, attributeFilter: ["data-state"] });
      this.#listeners = new AbortController();
      for (const type of ["visibilitychange", "focusin"]) {
        document.addEventListener(type, () => this.#readStorage(), { signal: this.#listeners.signal });
      }

      this.#readStorage();
    }
  }

  disconnectedCallback() {
    this.#observer.disconnect();
    this.#listeners.abort();
  }

  /** Another tab may have left text since this page loaded a draft. Typing here would replace that. */
  #readStorage() {
    this.#stored = this.#drafts.listStored(this.#prefix);
    for (const draft of this.#drafts.at(this.#prefix).filter(({ isUnsaved, isStored }) => !isUnsaved && isStored)) {
      draft.constructor.all.delete(draft.address);
      if (draft.form?.isConnected) {
        /** @type {SavedDraft} */ (/** @type {unknown} */ (draft.form.querySelector("saved-draft"))).begin();
      }
    }

    this.#report();
  }

  #report() {
    const loaded = this.#drafts.at(this.#prefix);
    const report = new URLSearchParams();
    for (const address of new Set([...this.#stored, ...loaded.map((draft) => draft.address)])) {
      const draft = loaded.find((candidate) => candidate.address === address);
      if (!draft || draft.isUnsaved) {
        report.append(address.slice(this.#prefix.length), draft?.state === "refused" ? "refused" : "sending");
      }
    }

    if (this.value !== String(report)) {
      this.value = String(report);
      this.dispatchEvent(new Event("change", { bubbles: true }));
    }
  }
}

/**
 * @typedef {object} SavedDraft The part of <saved-draft> that this script uses.
 * @property {() => void} begin Loads its draft into the form.
 * @property {string[]} missing
 * @property {{ fields: Record<string, string[]>, change(fields: Record<string, string[]>): void }} draft
 */

/** <unsaved-text> shows restored text that has no field, as in a retired question. drafts.js adds it. */
class UnsavedText extends HTMLElement {
  get #owner() { return /** @type {SavedDraft} */ (/** @type {unknown} */ (this.closest("saved-draft"))); }

  connectedCallback() {
    const { draft, missing } = this.#owner;
    const value = missing.flatMap((name) => draft.fields[name]).join("\n\n");
    const text = document.createElement("textarea");
    const button = document.createElement("button");
    Object.assign(text, { value, readOnly: true, ariaLabel: "Your unsaved text" });
    Object.assign(button, { type: "button", className: "small", textContent: "Discard this edit" });
    button.addEventListener("click", () => this.#discard());
    this.replaceChildren("Not saved. This browser keeps your text.", text, button);
  }

  #discard() {
    const { draft, missing } = this.#owner;
    this.#owner.missing = [];
    draft.change(Object.fromEntries(Object.entries(draft.fields).filter(([name]) => !missing.includes(name))));
  }
}

if (!customElements.get("unsaved-edits")) {
  customElements.define("unsaved-text", UnsavedText);
  customElements.define("unsaved-edits", UnsavedEdits);
}

// A run or a row can appear outside its pane's view. The stylesheet reports that with an animation.
document.addEventListener("animationstart", (event) => {
  if (event.animationName === "appears") {
    findTarget(event, "*")?.scrollIntoView({ block: "nearest" });
  }
});

// A finger scrolls the list, unless it starts on a row's number.
for (const type of ["touchstart", "touchmove", "touchend"]) {
  addEventListener(type, (event) => {
    if (findTarget(event, ".mud-drop-zone") && !findTarget(event, ".row-number")) {
      event.stopPropagation();
    }
  }, { capture: true, passive: true });
}
