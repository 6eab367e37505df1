// @ts-check
// <live-clock> is every clock on a page: see LiveClock.razor and ClockKind.cs. This file has no static imports, because
// the service worker wouldn't save them.

/** @typedef {"elapsed" | "speaking" | "answering" | "remaining" | "deadline" | "until"} Kind */

const lateSeconds = 300;

/** @param {number} seconds */
const formatTime = (seconds) => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;

/** @param {number} count @param {string} unit */
const pluralize = (count, unit) => `${count} ${unit}${count === 1 ? "" : "s"}`;

/** @param {number} seconds */
function formatUntil(seconds) {
  const [days, hours, minutes] = [seconds / 86400, seconds / 3600 % 24, seconds / 60 % 60].map(Math.floor);
  if (seconds < 1) {
    return "now";
  }

  if (days > 0) {
    return `in ${pluralize(days, "day")}, ${pluralize(hours, "hour")}`;
  }

  return hours > 0 ? `in ${pluralize(hours, "hour")}, ${minutes} min` : `in ${formatTime(seconds)}`;
}

/**
 * Keeps the text node, because a clock can be in a link or a button, and Safari drops a click on a replaced one.
 * @param {Element | null} element
 * @param {string} text
 */
function write(element, text) {
  if (element && element.textContent !== text) {
    if (element.childNodes.length === 1 && element.firstChild instanceof Text) {
      element.firstChild.data = text;
    } else {
      element.replaceChildren(text);
    }
  }
}

/**
 * The seconds that are spent on answering in a solo mock. They stand still in a hidden tab, while the page waits for
 * the server, and while it's closed. The browser keeps the count between answers, and each answer stores it. A pause
 * lasts until it's ended or the step is done, even if the page is reloaded.
 */
class AnswerTime {
  #key;
  #step;
  isPaused = false;

  /** @param {HTMLElement} clock */
  constructor(clock) {
    const stored = Number(clock.getAttribute("seconds"));
    this.#key = `answer-clock ${clock.dataset.round}`;
    this.#step = clock.dataset.step ?? "";
    this.seconds = Math.max(stored, Number(localStorage.getItem(this.#key)));
    if (this.seconds === stored) {
      localStorage.removeItem(this.#key); // The server has caught up.
    }

    const canResume = clock.hasAttribute("running") && !clock.hidden;
    this.setPaused(canResume && localStorage.getItem(this.#pauseKey) === this.#step);
  }

  /** Holds the ID of the step that's paused. */
  get #pauseKey() { return `${this.#key} paused`; }

  /** @param {boolean} isPaused */
  setPaused(isPaused) {
    this.isPaused = isPaused;
    if (isPaused) {
      localStorage.setItem(this.#pauseKey, this.#step);
    } else {
      localStorage.removeItem(this.#pauseKey);
    }
  }

  countSecond() {
    const isWaiting = document.querySelector(".reconnect[data-pending]") !== null; // set by waiting.js
    if (!this.isPaused && !isWaiting && !document.hidden) {
      localStorage.setItem(this.#key, String(++this.seconds));
    }
  }
}

export class LiveClock extends HTMLElement {
  static observedAttributes = ["kind", "seconds", "running"];
  #setAt = 0;
  #timer = 0;
  /** @type {AnswerTime | null} */
  #answerTime = null;

  /** The whole seconds that are spent, or left on a clock that counts down. @returns {number} */
  get seconds() {
    switch (this.#kind) {
      case "answering":
        return this.#answerTime?.seconds ?? this.#start;
      case "speaking": {
        const mock = document.querySelector("live-clock[kind=answering]");
        return mock instanceof LiveClock ? mock.seconds - mock.#start : Math.floor(this.#start + this.#passed);
      }
      case "elapsed":
        return Math.floor(this.#start + this.#passed);
      default:
        return Math.round(this.#start - this.#passed);
    }
  }

  get #kind() { return /** @type {Kind} */ (this.getAttribute("kind")); }

  get #start() { return Number(this.getAttribute("seconds")); }

  get #passed() { return this.hasAttribute("running") ? (this.#now - this.#setAt) / 1000 : 0; }

  /** The date goes on while a phone sleeps. But it can be changed, which must not end an exam. */
  get #now() { return this.#kind === "deadline" || this.#kind === "speaking" ? performance.now() : Date.now(); }

  connectedCallback() {
    this.onclick = () => {
      this.#answerTime?.setPaused(!this.#answerTime.isPaused);
      this.#show();
    };
    this.#restart();
  }

  disconnectedCallback() {
    clearInterval(this.#timer);
  }

  attributeChangedCallback() {
    this.#setAt = this.#now;
    if (this.isConnected) {
      this.#restart();
    }
  }

  #restart() {
    const kind = this.#kind;
    this.#answerTime = kind === "answering" ? new AnswerTime(this) : null;
    clearInterval(this.#timer);
    if (this.hasAttribute("running")) {
      // These two can start between two seconds.
      this.#timer = setInterval(() => this.#tick(), kind === "elapsed" || kind === "speaking" ? 250 : 1000);
    }

    // A circuit adds the children after the element.
    queueMicrotask(() => {
      this.#show();
      if (kind === "deadline" && this.#start > 0) {
        this.#announce("timeadded");
      }
    });
  }

  #tick() {
    this.#answerTime?.countSecond();
    this.#show();
  }

  #show() {
    const { text, suffix = "", isLate = false } = this.#describe();
    write(this.querySelector("time"), text);
    write(this.querySelector("small"), suffix);
    this.querySelector("button")?.setAttribute("aria-pressed", String(this.#answerTime?.isPaused));
    this.toggleAttribute("data-late", isLate);
    this.#announce("clocktick");
    if (this.#kind === "deadline" && this.#passed >= this.#start) {
      this.#announce("timeup");
    }
  }

  /** @returns {{ text: string, suffix?: string, isLate?: boolean }} */
  #describe() {
    const { seconds } = this;
    switch (this.#kind) {
      case "answering": {
        const left = Number(this.getAttribute("limit")) - seconds;
        return { text: left < 0 ? `${formatTime(-left)} over` : formatTime(left), isLate: left < 0 };
      }
      case "remaining": {
        const suffix = seconds < 0 ? " over" : " left";
        return { text: formatTime(Math.abs(seconds)), suffix, isLate: seconds < lateSeconds };
      }
      case "deadline": {
        const time = seconds > 60 ? `${Math.ceil(seconds / 60)} min` : `${Math.max(0, seconds)} s`;
        return { text: `${time} left`, isLate: seconds < lateSeconds };
      }
      case "until":
        return { text: formatUntil(seconds) };
      default:
        return { text: formatTime(seconds) };
    }
  }

  /** @param {string} type */
  #announce(type) {
    this.dispatchEvent(new Event(type, { bubbles: true }));
  }
}

customElements.define("live-clock", LiveClock);
