// @ts-check
// Keeps the candidate's screen and the interviewers' pages in step. Both poll, so they recover from any outage.

import { InterviewSteps } from "./interview-steps.js";

/**
 * @typedef {object} Screen See ScreenState.cs.
 * @property {string} view
 * @property {string} shown
 * @property {number | null} seconds
 * @property {boolean} showsBoard
 * @property {boolean} isOver
 * @property {number} boardNumber
 * @property {string | null} drawing
 * @property {string | null} link
 */

/** @type {Screen} What a link shows once it has been replaced or deleted. */
const missingScreen = {
  view: "missing", shown: "", seconds: null, showsBoard: false, isOver: true, boardNumber: 0, drawing: null,
  link: null,
};

const pollMs = 1500;
const timeoutMs = 8000;
/** The storage key of the last interview in which this browser showed a question. */
const presentedKey = "presented interview";

class PollingElement extends HTMLElement {
  #timer = 0;

  connectedCallback() { this.poll(); }
  disconnectedCallback() { clearTimeout(this.#timer); }

  /** @type {(screen: Screen | null) => void} Gets null while the server is unreachable. */
  update = () => {};

  getUrl() { return this.getAttribute("href") ?? ""; }

  async poll() {
    const screen = await fetch(this.getUrl(), { signal: AbortSignal.timeout(timeoutMs) })
      .then((response) => response.status === 404 ? missingScreen : response.ok && response.json())
      .catch(() => null);
    clearTimeout(this.#timer);
    if (this.isConnected) {
      this.#timer = window.setTimeout(() => this.poll(), pollMs);
      this.update(screen || null);
    }
  }

  /** Leaves equal text alone, so that screen readers don't repeat it. @param {string} selector @param {string} text */
  setText(selector, text) {
    const element = this.querySelector(selector);
    if (element && element.textContent !== text) {
      element.textContent = text;
    }
  }
}

class CandidateScreen extends PollingElement {
  connectedCallback() {
    super.connectedCallback();
    this.#connectBoard();
    this.querySelector(".interview-run")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Screen | null} screen */
  update = (screen) => {
    this.setText("#connection", screen ? "" : "We lost the connection, and will keep trying.");
    if (screen && screen.view !== this.getAttribute("view")) {
      this.setAttribute("view", screen.view);
      scrollTo({ top: 0, behavior: "instant" }); // A reload keeps the position, which would hide a question's start.
      location.reload();
    }
  };

  /** The drawing is saved like typed text, through a field of its form. */
  #connectBoard() {
    const board = /** @type {(HTMLElement & { value: string }) | null} */ (this.querySelector("white-board"));
    const field = /** @type {HTMLInputElement | null} */ (this.querySelector(".live-board > [name=text]"));
    if (!board || !field) {
      return;
    }

    board.setAttribute("value", field.value);
    field.onchange = () => board.setAttribute("value", field.value);
    board.onchange = () => {
      field.value = board.value;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    };
  }
}

class LiveInterview extends PollingElement {
  #screen = missingScreen;
  #hasFailed = false;
  /** A move starts from what the previous one showed, so it waits for that. */
  #moving = Promise.resolve();
  #steps = new InterviewSteps(this, () => this.#followStep());

  connectedCallback() {
    super.connectedCallback();
    this.#steps.restore();
    this.addEventListener("click", (event) => this.#goOn(event));
    this.onsubmit = (/** @type {SubmitEvent} */ event) => { this.#show(event); };
    this.addEventListener("input", uncheckContradictions, true);
    this.addEventListener("click", confirmDiscard, true);
  }

  /** The candidate follows whoever showed them a question, but not a colleague who only reads along. */
  get #isPresenting() { return localStorage.getItem(presentedKey) === this.getAttribute("href"); }

  getUrl() { return `${super.getUrl()}?board=${this.#screen.boardNumber}`; }

  /** @param {Screen | null} screen */
  update = (screen) => {
    if (!screen) {
      this.setText("#shown", "No connection. Keep taking notes.");
      return;
    }

    this.#screen = screen;
    const clock = this.querySelector("live-clock");
    clock?.setAttribute("seconds", String(screen.seconds ?? 0));
    clock?.toggleAttribute("running", screen.seconds !== null && !screen.isOver);
    const shown = describe(screen);
    this.setText("#shown", this.#hasFailed ? `That didn't go through. ${shown}` : shown);
    this.querySelector("#clock")?.toggleAttribute("hidden", screen.seconds === null);
    this.querySelector("#end")?.toggleAttribute("hidden", screen.isOver);
    if (screen.drawing !== null) {
      this.querySelector(".live-board white-board")?.setAttribute("value", screen.drawing);
    }
    this.#followStep();
    updateLink(screen.link);
    for (const button of this.querySelectorAll("[name=show][data-label-hide]")) {
      const value = button.getAttribute("value") ?? "";
      const isShowing = value === "board" ? screen.showsBoard : shows(screen, value);
      const label = button.getAttribute(isShowing ? "data-label-hide" : "data-label-show");
      button.toggleAttribute("data-showing", isShowing && value !== "board");
      if (button.textContent !== label) {
        button.textContent = label;
      }
    }
  };

  /**
   * Puts the whiteboard or the run in the place of the current question while the candidate sees it. Before and after
   * the questions, any drawing stays in view, to be scored.
   */
  #followStep() {
    const { shown, showsBoard, boardNumber } = this.#screen;
    const view = this.querySelector(".live-view:not([hidden]) .live-shown");
    const place = view ?? this.querySelector(".live-page:not([hidden])");
    const board = this.querySelector(".live-board");
    const isVisible = showsBoard || (!view && boardNumber > 0);
    board?.toggleAttribute("hidden", !isVisible);
    if (board && place && isVisible && board.parentElement !== place) {
      place.append(board);
    }
    view?.querySelectorAll(".live-run").forEach((run) =>
      run.toggleAttribute("hidden", run.getAttribute("data-shown") !== shown));
  }

  /** Runs after Start, Next, or Back has changed the step. @param {Event} event */
  #goOn({ target }) {
    const index = this.#steps.current - 1;
    const isQuestion = index >= 0 && this.#steps.current < this.#steps.last;
    if (isQuestion && target instanceof HTMLElement && target.dataset.go) {
      const from = index - Number(target.dataset.go);
      this.#moving = this.#moving.then(() => this.#move(from, index));
    }
  }

  /** @param {number} from The index of the question that the interviewer has left. @param {number} to */
  async #move(from, to) {
    if (this.#screen === missingScreen) {
      await this.poll(); // The page may have only just loaded.
    }

    if (to === 0 && this.#screen.seconds === null && !this.#screen.isOver) {
      await this.#send(""); // starts the clock
    } else if (this.#isPresenting && parseInt(this.#screen.shown) === from) {
      await this.#send(`${to}`);
    }
  }

  /** Pressing a button again hides what it showed. @param {string} button */
  #getCommand(button) {
    if (button === "restart") {
      return `${this.#screen.shown} restart`;
    }
    if (button === "board" && this.#screen.showsBoard) {
      return "no board";
    }
    if (!shows(this.#screen, button)) {
      return button;
    }
    return button.includes("widget") ? `${parseInt(button)}` : "";
  }

  /** @param {SubmitEvent} event */
  #show(event) {
    if (/** @type {HTMLFormElement} */ (event.target).id !== "screen") {
      return;
    }

    event.preventDefault();
    const button = event.submitter?.getAttribute("value") ?? "";
    if (!Number.isNaN(parseInt(button))) {
      localStorage.setItem(presentedKey, this.getAttribute("href") ?? "");
    }
    if (button === "end") {
      this.#steps.go(this.#steps.last);
    }
    // A restart repeats what's shown, which an earlier move that's still on its way can change.
    const command = button === "restart" ? null : this.#getCommand(button);
    this.#moving = this.#moving.then(() => this.#send(command ?? this.#getCommand(button)));
  }

  /** @param {string} command */
  async #send(command) {
    const form = /** @type {HTMLFormElement} */ (this.querySelector("#screen"));
    const body = new FormData(form);
    body.set("show", command);
    const response = await fetch(form.action, { method: "POST", body, signal: AbortSignal.timeout(timeoutMs) })
      .catch(() => null);
    this.#hasFailed = response?.status !== 204;
    await this.poll();
  }
}

/** @param {string | null} path */
function updateLink(path) {
  const field = document.querySelector("#screen-link");
  if (path && field instanceof HTMLInputElement && !field.value.endsWith(path)) {
    field.value = new URL(path, field.value).href;
  }
}

/** A question stays on the screen while its run does. @param {Screen} screen @param {string} button Its value. */
function shows(screen, button) {
  return button === screen.shown || button === screen.shown.split(" ")[0];
}

/** @param {Screen} screen */
function describe(screen) {
  if (screen.isOver) {
    return "Ended. Show something to resume.";
  }
  if (screen.shown) {
    const question = `question ${parseInt(screen.shown) + 1}`;
    return screen.shown.endsWith("play") ? `Playing the run of ${question}` : `Showing ${question}`;
  }
  return screen.showsBoard ? "Showing the whiteboard" : "Showing nothing";
}

/** The draft has a whole interview's notes. The press is repeated once it's confirmed. @param {Event} event */
function confirmDiscard(event) {
  const target = /** @type {Element} */ (event.target);
  const question = document.getElementById("discard-notes");
  if (target.matches("#discard-notes [data-confirms]")) {
    /** @type {HTMLElement | null} */ (document.querySelector("saved-draft > button"))?.click();
  } else if (target.matches("saved-draft > button") && !question?.matches(":popover-open")) {
    event.stopPropagation();
    question?.showPopover();
  }
}

/** "None of these" and the rubric's points exclude each other. @param {Event} event */
function uncheckContradictions({ target }) {
  if (target instanceof HTMLInputElement && target.type === "checkbox" && target.checked) {
    for (const other of target.closest("fieldset")?.querySelectorAll("input") ?? []) {
      other.checked &&= other.hasAttribute("data-none") === target.hasAttribute("data-none");
    }
  }
}

customElements.define("candidate-screen", CandidateScreen);
customElements.define("live-interview", LiveInterview);
