// @ts-check
// Shows one step of an interviewer's screen at a time. All steps are in one form, so a draft holds all of them.

export class InterviewSteps {
  current = 0;
  #root;
  #list;
  #changed;

  /** @param {HTMLElement} root @param {() => void} changed */
  constructor(root, changed) {
    this.#root = root;
    this.#changed = changed;
    this.#list = /** @type {HTMLSelectElement | null} */ (root.querySelector(".live-progress select"));
    this.#list?.addEventListener("change", () => this.go(this.#list?.selectedIndex ?? 0, false));
    root.addEventListener("input", () => this.#markRated());
    root.addEventListener("click", ({ target }) => {
      const step = target instanceof HTMLElement && target.dataset.go;
      if (step) {
        this.go(this.current + Number(step));
      }
    });
  }

  get last() { return Math.max(0, (this.#list?.length ?? 0) - 1); }

  /** Opens the step that was showing before a reload, unless the page has an error to show. */
  restore() {
    const remembered = this.#root.querySelector(":scope > [role=alert]") ? null : /^#step-(\d+)$/.exec(location.hash);
    this.go(Number(remembered?.[1] ?? this.#root.getAttribute("first-step")), false);
  }

  /** @param {number} step @param {boolean} movesFocus */
  go(step, movesFocus = true) {
    this.current = Math.min(Math.max(step, 0), this.last);
    for (const part of this.#root.querySelectorAll("section[data-step].live-page, .live-step, .live-view")) {
      part.toggleAttribute("hidden", part.getAttribute("data-step") !== `${this.current}`);
    }
    if (this.#list) {
      this.#list.selectedIndex = this.current;
    }
    this.#updateButtons();
    this.#markRated();
    history.replaceState(history.state, "", `${location.pathname}#step-${this.current}`);
    if (movesFocus) {
      const heading = this.#root.querySelector(`section[data-step="${this.current}"] h2[tabindex]`);
      /** @type {HTMLElement | null} */ (heading)?.focus({ preventScroll: true });
      scrollTo(0, 0);
    }
    this.#changed();
  }

  #updateButtons() {
    const isLast = this.current === this.last;
    const next = this.#root.querySelector("[data-go='1']");
    next?.replaceChildren(next.getAttribute(this.current === 0 ? "data-label-start" : "data-label-next") ?? "");
    next?.toggleAttribute("hidden", isLast);
    this.#root.querySelector("[data-go='-1']")?.toggleAttribute("hidden", this.current === 0);
    this.#root.querySelector(".question-actions [type=submit]")?.toggleAttribute("hidden", !isLast);
  }

  #markRated() {
    this.#root.querySelectorAll(".live-progress i").forEach((dot, index) => {
      const rating = `.live-step[data-step="${index + 1}"] input:checked:not([value="Not scored"])`;
      dot.toggleAttribute("data-rated", this.#root.querySelector(rating) !== null);
      dot.toggleAttribute("data-current", index + 1 === this.current);
    });
  }
}
