// @ts-check
// The timer and the microphone of SpokenInput.razor. Whatever fails here, the answer goes on in writing. This file has
// no static imports, because the service worker wouldn't save them.

/** @typedef {import("./dictation.js").Dictation} Dictation */
/** @typedef {import("../../shared/clock.js").LiveClock} LiveClock */

/**
 * Where dictation sends the voice, or "nowhere" if it's only recorded.
 * @typedef {"browser" | "site" | "nowhere"} Goes
 */

/** The tab remembers where the learner agreed to send their voice, and on which page the microphone stays on. */
const consentKey = "microphone consent";
const pageKey = "microphone page";

/** @type {Record<string, string>} */
const troubles = {
  denied: "To speak, allow microphone access in your browser's settings.",
  disabled: "Speech recognition is off. Turn on dictation in your system settings, or type instead.",
  microphone: "Your microphone isn't available. You can still type.",
  service: "The speech service isn't answering. You can still type.",
  missed: "We couldn't turn that into text. Say it again, or type it.",
  spent: "You've reached this hour's limit for speech. You can still type.",
};

/** @type {Record<Goes, string>} */
const listening = {
  browser: "Listening. Your voice goes to your browser's maker.",
  site: "Listening. Your voice goes to this site's speech service.",
  nowhere: "Recording, in this tab only. Type the gist, if you like.",
};

/** The latest answer's recording, in one part for each time that the microphone was on. It's never sent anywhere. */
let recording = { answer: "", parts: /** @type {string[]} */ ([]) };

/**
 * Records until the signal aborts.
 * @param {AbortSignal} signal
 */
async function record(signal) {
  const { parts } = recording;
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
  const release = () => stream.getTracks().forEach((track) => track.stop());
  if (signal.aborted) {
    release(); // It was turned off before the browser allowed it.
    return;
  }

  // A recorder stops by itself when its stream ends.
  signal.addEventListener("abort", release);
  const recorder = new MediaRecorder(stream);
  const startedAt = performance.now();
  recorder.ondataavailable = ({ data }) => {
    // Less than a second has no words in it.
    if (data.size > 0 && performance.now() - startedAt >= 1000) {
      parts.push(URL.createObjectURL(data));
      document.dispatchEvent(new Event("recorded"));
    }
  };
  recorder.start();
}

class SpokenAnswer extends HTMLElement {
  #lifetime = new AbortController();
  /** @type {AbortController | null} Set while the microphone is on. */
  #microphone = null;
  /** @type {Dictation | null} Null if speech can't be turned into text here. */
  #dictation = null;
  #ready = Promise.resolve();
  #wasOn = false;

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLElement} */ (this.querySelector(selector));
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.parentElement?.querySelector("textarea"));
  }

  /** Null until the learner has been asked. @returns {Goes | null} */
  get #goes() {
    const consent = sessionStorage.getItem(consentKey);
    if (!this.#dictation || consent === "nowhere") {
      return "nowhere";
    }

    return consent === this.#dictation.goes ? this.#dictation.goes : null;
  }

  connectedCallback() {
    this.#lifetime = new AbortController();
    const { signal } = this.#lifetime;
    recording.parts.forEach((part) => URL.revokeObjectURL(part));
    recording = { answer: this.dataset.answer ?? "", parts: [] };
    this.addEventListener("clocktick", ({ target }) => this.#showTime(/** @type {LiveClock} */ (target)), { signal });
    this.addEventListener("click", (event) => this.#press(event), { signal });
    addEventListener("click", (event) => this.#finishFirst(event), { signal, capture: true });
    addEventListener("keydown", (event) => this.#handleKey(event), { signal });
    addEventListener("pagehide", () => this.#abort(), { signal });
    this.#ready = this.#prepare(signal);
  }

  disconnectedCallback() {
    this.#lifetime.abort();
    this.#abort();
  }

  /**
   * Finds out who would hear the answer. Without a connection, it's only recorded.
   * @param {AbortSignal} signal
   */
  async #prepare(signal) {
    const [{ model, canTranscribe }, { Dictation }] = await Promise
      .all([import("./listeners.js").then(({ listListeners }) => listListeners()), import("./dictation.js")])
      .catch(() => /** @type {const} */ ([{ model: null, canTranscribe: false }, { Dictation: null }]));
    if (signal.aborted) {
      return;
    }

    this.#find("[data-model]").hidden = !model;
    this.#find("[data-model]").textContent = `${model} reads what you dictate or type.`;
    this.#dictation = Dictation?.create(canTranscribe, () => this.#field, (trouble) => this.#fail(trouble)) ?? null;
    this.dataset.goes = this.#dictation?.goes ?? "nowhere";
    if (this.#goes && sessionStorage.getItem(pageKey) === location.pathname) {
      this.#start();
    }
  }

  /** @param {LiveClock} clock */
  #showTime({ seconds }) {
    this.#find("progress").setAttribute("value", String(seconds));
    this.toggleAttribute("data-over", seconds > Number(this.dataset.limit));
  }

  /** @param {Event} event */
  async #press({ target }) {
    const does = /** @type {HTMLElement} */ (target).dataset.does;
    if (!does) {
      return;
    }

    await this.#ready;
    if (does === "toggle" && this.#microphone) {
      sessionStorage.removeItem(pageKey);
      await this.#stop();
      return;
    }

    const asks = does === "ask" || (does === "toggle" && !this.#goes);
    this.#find(".consent").hidden = !asks;
    this.#find(asks ? "[data-does=dictate]" : "[data-does=toggle]").focus();
    if (does === "dictate" || does === "record") {
      sessionStorage.setItem(consentKey, does === "record" ? "nowhere" : this.dataset.goes ?? "");
    }

    if (!asks && does !== "decline") {
      await this.#stop();
      sessionStorage.setItem(pageKey, location.pathname);
      this.#start();
    }
  }

  #start() {
    const goes = this.#goes;
    if (!goes || this.#microphone || !this.isConnected) {
      return;
    }

    const { signal } = this.#microphone = new AbortController();
    this.#wasOn = true;
    this.#show(this.#dictation ? listening[goes] : `${listening[goes]} We can't turn it into text here.`);

    // Android gives the microphone to only one of them.
    if (goes !== "browser" || !/Android/.test(navigator.userAgent)) {
      record(signal).catch((/** @type {Error} */ error) => {
        if (goes === "nowhere" && !signal.aborted) {
          this.#fail(error.name === "NotAllowedError" ? "denied" : "microphone");
        }
      });
    }

    if (goes !== "nowhere") {
      this.#dictation?.start();
    }
  }

  /** Resolves, once the last words are in the field, to whether nothing went wrong with them. */
  async #stop() {
    this.#microphone?.abort();
    this.#microphone = null;
    this.#show(this.#dictation?.isBusy ? "Adding your last words…" : "");
    const isComplete = await this.#dictation?.stop() ?? true;
    if (isComplete && !this.#microphone) {
      this.#show("");
    }

    return isComplete;
  }

  #abort() {
    this.#microphone?.abort();
    this.#microphone = null;
    this.#dictation?.abort();
    this.#show("");
  }

  /** @param {string} trouble */
  #fail(trouble) {
    if (trouble !== "missed") {
      sessionStorage.removeItem(pageKey);
      this.#abort();
    }

    this.#show(troubles[trouble]);
  }

  /** @param {string} status */
  #show(status) {
    const toggle = this.#find("[data-does=toggle]");
    const { labelStart = "", labelPause = "", labelResume = "" } = toggle.dataset;
    const label = this.#wasOn ? labelResume : labelStart;
    this.toggleAttribute("data-listening", this.#microphone !== null);
    toggle.textContent = this.#microphone ? labelPause : label;
    this.#find("[data-does=ask]").hidden = !this.#dictation || !this.#wasOn || this.#goes !== "nowhere";
    this.#find("[role=status]").textContent = status;
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const { target, key, ctrlKey, metaKey, isComposing } = event;
    const isInside = this.parentElement?.contains(/** @type {Node} */ (target));
    if (isInside && key === "Enter" && (ctrlKey || metaKey) && !isComposing) {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (document.querySelector(".question-actions .primary"))?.click();
    }
  }

  /**
   * A button or a link that leaves the question waits for the last words.
   * @param {MouseEvent} event
   */
  async #finishFirst(event) {
    const pressed = /** @type {HTMLElement} */ (event.target).closest("a[href], button");
    const isLink = pressed instanceof HTMLAnchorElement
      && !(event.ctrlKey || event.metaKey || event.shiftKey || pressed.target);
    if (!(isLink || (pressed instanceof HTMLButtonElement && pressed.type === "submit" && pressed.form))) {
      return;
    }

    if (!this.#dictation?.isBusy) {
      this.#abort();
      this.#commit(pressed);
      return;
    }

    event.preventDefault();
    event.stopPropagation();
    if (!pressed.hasAttribute("aria-busy")) {
      pressed.setAttribute("aria-busy", "true");
      const isComplete = await this.#stop();
      await new Promise((resolve) => setTimeout(resolve)); // Browsers ignore a click during another one.
      pressed.removeAttribute("aria-busy");
      if (isComplete) {
        pressed.click();
      }
    }
  }

  /**
   * Tells an answer that was only spoken from none, where the question needs a text.
   * @param {Element} pressed
   */
  #commit(pressed) {
    const field = this.#field;
    if (this.dataset.ifEmpty && pressed.matches("[data-checks]") && field.value.trim() === "") {
      field.value = this.dataset.ifEmpty;
      ["input", "change"].forEach((type) => field.dispatchEvent(new Event(type, { bubbles: true })));
    }
  }
}

/** <answer-recording>: plays the answer's recording, if this tab has it. */
class AnswerRecording extends HTMLElement {
  #show = () => {
    const parts = recording.answer === this.dataset.answer ? recording.parts : [];
    this.replaceChildren(...parts.map((src) =>
      Object.assign(document.createElement("audio"), { src, controls: true, ariaLabel: "Your recording" })));
  };

  connectedCallback() {
    document.addEventListener("recorded", this.#show);
    this.#show();
  }

  disconnectedCallback() {
    document.removeEventListener("recorded", this.#show);
  }
}

/**
 * "I did it another way" checks its row, and unchecking the row takes that back.
 * @param {Event} event
 */
function linkOtherWay({ target }) {
  const inputs = /** @type {Element} */ (target).closest(".check-row")?.querySelectorAll("input");
  const [said, otherWay] = inputs ?? [];
  if (otherWay?.checked && !said.checked) {
    (target === otherWay ? said : otherWay).click();
  }
}

if (!customElements.get("spoken-answer")) {
  customElements.define("spoken-answer", SpokenAnswer);
  customElements.define("answer-recording", AnswerRecording);
  document.addEventListener("change", linkOtherWay);
}
