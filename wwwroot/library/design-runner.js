// @ts-check
// <design-runner> runs the drawing on the page's whiteboard, or else the worked design. The server renders the result.
// The answer, corrections, and sizes are stored on the board, so they're saved with the drawing.
import { fetchPage } from "../shared/page-updates.js";

/** @typedef {Record<string, string | undefined>} Fields */
/** @typedef {HTMLElement & { value: string, confirm: (fields: Fields) => void }} Board */

const editDelayMs = 600;
const fieldPrefix = "run.";

/** An untouched correction is undefined, which removes it from the board. @param {HTMLFormElement} form */
function readFields(form) {
  return Object.fromEntries([...new FormData(form)]
    .filter(([name]) => name.startsWith(fieldPrefix))
    .map(([name, value]) => [name.slice(fieldPrefix.length), value === "auto" ? undefined : String(value)]));
}

customElements.define("design-runner", class extends HTMLElement {
  #lifetime = new AbortController();
  #request = 0;
  #editTimer = 0;

  get #board() {
    return /** @type {Board | null} */ (document.querySelector("white-board"));
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLElement} */ (this.querySelector(selector));
  }

  async connectedCallback() {
    this.#lifetime = new AbortController();
    const options = { signal: this.#lifetime.signal };
    await (this.#board && customElements.whenDefined("white-board"));
    document.addEventListener("click", (event) => this.#handleClick(event), options);
    this.addEventListener("submit", (event) => this.#handleSubmit(event), options);
    this.addEventListener("settled", (event) => this.#keepSizes(/** @type {CustomEvent} */ (event).detail), options);
    this.addEventListener("change", ({ target }) => {
      if (target instanceof HTMLInputElement && target.form && target.matches(".design-step > form [type=radio]")) {
        this.#confirm(readFields(target.form));
        this.#show("form :checked");
      }
    }, options);
    this.querySelector("dialog")?.addEventListener("close", () => {
      // The room may have replaced the button that opened the dialog.
      /** @type {HTMLElement | null} */ (document.querySelector("[data-runs-design]"))?.focus();
      this.#announce();
    }, options);
    if (!this.querySelector("dialog")) {
      this.#follow(options);
    }
  }

  disconnectedCallback() {
    this.#lifetime.abort();
  }

  /** Outside a round, the run follows each edit, and the tab keeps the drawing. @param {object} options */
  #follow(options) {
    const board = this.#board;
    const key = `drawing:${location.pathname}`;
    if (board) {
      board.value = sessionStorage.getItem(key) ?? board.value;
      board.addEventListener("change", () => {
        sessionStorage.setItem(key, board.value);
        clearTimeout(this.#editTimer);
        this.#editTimer = setTimeout(() => this.#show(), editDelayMs);
      }, options);
    }

    const visibility = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting) {
        visibility.disconnect();
        this.#show();
      }
    }, { rootMargin: "600px" });
    visibility.observe(this);
  }

  /** @param {Event} event */
  #handleClick({ target }) {
    const button = /** @type {Element} */ (target).closest("button");
    const { runsDesign, shows, closesRun } = button?.dataset ?? {};
    const board = this.#board;
    if (runsDesign !== undefined) {
      this.#find(".design-step").replaceChildren();
      this.querySelector("dialog")?.showModal();
      this.#show("h2");
    } else if (shows !== undefined) {
      this.#show("h2", shows === "task");
    } else if (closesRun !== undefined) {
      this.querySelector("dialog")?.close();
    } else if (board && button?.matches("#reset-board [data-confirms]")) {
      board.value = board.getAttribute("value") ?? "";
      board.confirm({});
    }
  }

  /** @param {Event} event */
  #handleSubmit(event) {
    const form = /** @type {HTMLFormElement} */ (event.target);
    event.preventDefault();
    event.stopPropagation();
    if (form.id === "question-form") {
      this.#confirm(readFields(form));
      this.#show("h2");
    }
  }

  /** @param {import("../simulations/widget/frames.js").Frame} frame */
  #keepSizes(frame) {
    this.#confirm(Object.fromEntries([...new URLSearchParams(frame.query)].filter(([name]) => name.includes("."))));
    this.#showProgress(frame.challengeHints[0]);
  }

  /** @param {string | null} hint What keeps the design from solving the challenge. */
  #showProgress(hint) {
    const status = this.querySelector(".design-goal");
    status?.toggleAttribute("data-solved", hint === null);
    status?.replaceChildren(hint === null ? "Solved. No check fails at the task's peak." : `Not solved yet. ${hint}`);
  }

  /** @param {Fields} fields */
  #confirm(fields) {
    this.#board?.confirm(fields);
    clearTimeout(this.#editTimer); // This change isn't an edit of the drawing.
  }

  /**
   * @param {string} focus Selects the element that gets the focus.
   * @param {boolean} showsTask Whether a round's dialog asks the task's question again.
   */
  async #show(focus = "", showsTask = false) {
    const request = ++this.#request;
    const isRound = Boolean(this.querySelector("dialog"));
    const body = JSON.stringify({ drawing: this.#board?.value, isRound, showsTask });
    const options = { method: "POST", headers: { "Content-Type": "application/json" }, body };
    const response = await fetchPage(this.dataset.url ?? "", options);
    if (request !== this.#request) {
      return;
    }

    this.#find(".design-error").hidden = Boolean(response?.ok);
    if (response?.ok && response.page) {
      const widget = /** @type {HTMLElement | null} */ (response.page.querySelector("scenario-widget"));
      widget?.setAttribute("data-body", body);
      this.#find(".design-step").replaceChildren(...response.page.body.childNodes);
      this.#showProgress(widget ? widget.getAttribute("data-challenge-hint") : "");
      if (focus) {
        this.#find(`.design-step ${focus}`)?.focus();
      }

      this.#announce();
    }
  }

  #announce() {
    if (this.querySelector(".drawing-run:not([data-outcome=unread])")) {
      this.dispatchEvent(new Event("designrun", { bubbles: true }));
    }
  }
});
