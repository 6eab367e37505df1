// @ts-check
// <answer-clock> counts the seconds that are spent on answering. It stands still during feedback, in a hidden tab,
// while the page waits for the server, and while it's closed. The browser keeps the count between answers, and each
// answer stores it. The server has no clock of its own for a solo mock. A pause lasts until it's ended or the step is
// done, even if the page is reloaded.

/** @param {number} seconds */
const formatTime = (seconds) => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;

export class AnswerClock extends HTMLElement {
  #seconds = 0;
  #isPaused = false;
  #timer = 0;

  get #storageKey() { return `answer-clock ${this.dataset.round}`; }

  /** Holds the ID of the step that's paused. */
  get #pauseKey() { return `${this.#storageKey} paused`; }

  connectedCallback() {
    this.#seconds = Math.max(Number(this.dataset.seconds), Number(localStorage.getItem(this.#storageKey)));
    if (this.#seconds === Number(this.dataset.seconds)) {
      localStorage.removeItem(this.#storageKey); // The server has caught up.
    }

    const canResume = this.hasAttribute("data-answering") && !this.hidden;
    this.#setPaused(canResume && localStorage.getItem(this.#pauseKey) === this.dataset.step);
    this.#timer = setInterval(() => this.#tick(), 1000);
    this.addEventListener("click", () => {
      this.#setPaused(!this.#isPaused);
      this.#show();
    });
    queueMicrotask(() => this.#show());
  }

  disconnectedCallback() {
    clearInterval(this.#timer);
  }

  get seconds() { return this.#seconds; }

  /** The time since the last answer that the server stored. */
  get secondsOnStep() { return this.#seconds - Number(this.dataset.seconds); }

  /** @param {boolean} isPaused */
  #setPaused(isPaused) {
    this.#isPaused = isPaused;
    if (isPaused) {
      localStorage.setItem(this.#pauseKey, this.dataset.step ?? "");
    } else {
      localStorage.removeItem(this.#pauseKey);
    }
  }

  #tick() {
    const isWaiting = document.querySelector(".reconnect[data-pending]") !== null; // set by waiting.js
    if (this.hasAttribute("data-answering") && !this.#isPaused && !isWaiting && !document.hidden) {
      this.#seconds++;
      localStorage.setItem(this.#storageKey, String(this.#seconds));
      this.#show();
    }
  }

  #show() {
    const left = Number(this.dataset.limit) - this.#seconds;
    const time = formatTime(Math.abs(left));
    this.querySelector("time")?.replaceChildren(left < 0 ? `${time} over` : time);
    this.querySelector("button")?.setAttribute("aria-pressed", String(this.#isPaused));
    this.toggleAttribute("data-late", left < 0);
  }
}
