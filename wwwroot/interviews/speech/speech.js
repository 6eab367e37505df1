// Dictation. Whatever fails here, the round goes on in writing.

import { BrowserEar } from "./browser-ear.js";
import { EndpointEar } from "./endpoint-ear.js";

const troubles = {
  unsupported: "This browser can't turn speech into text. Type instead, or use Chrome, Edge, or Safari.",
  denied: "To speak, allow microphone access in your browser's settings.",
  disabled: "Speech recognition is off. Turn on dictation in your system settings, or type instead.",
  microphone: "Your microphone isn't available. You can still type.",
  service: "The speech service isn't answering, so the microphone is off. You can still type.",
  missed: "We couldn't turn that into text. Say it again, or type it.",
  spent: "You've reached this hour's limit for speech. You can still type.",
};
const finishing = "Adding your last words…";

// <room-speech hears="address">: without an address, the browser turns speech into text.
class RoomSpeech extends HTMLElement {
  #left = new AbortController();
  #ear = null;
  #stopping = null; // resolves, once the last words are in the field, to whether nothing went wrong with them
  #failures = 0;
  #hasAgreed = false;
  #guess = ""; // what stands in the field, but may still be heard differently

  get #field() { return this.closest("form")?.querySelector(".say textarea"); }

  connectedCallback() {
    this.#left = new AbortController();
    const { signal } = this.#left;
    this.addEventListener("click", ({ target }) => this.#press(target.dataset.does), { signal });
    window.addEventListener("click", (event) => this.#finishFirst(event), { signal, capture: true });
    window.addEventListener("pagehide", () => this.#end(), { signal });
  }

  disconnectedCallback() {
    this.#left.abort();
    this.#end();
  }

  #end() {
    this.#ear?.abort();
    this.#stopped();
  }

  #button(does) { return this.querySelector(`[data-does=${does}]`); }

  async #press(does) {
    if (this.#stopping) {
      await this.#stopping;
    }

    const Ear = this.hasAttribute("hears") ? EndpointEar : BrowserEar;
    if (does === "listen" && this.#ear) {
      this.#stop();
    } else if (does === "listen" && !Ear.isSupported) {
      this.#tell(troubles.unsupported);
    } else if (does === "listen" && !this.#hasAgreed) {
      this.querySelector(".consent").hidden = false;
      this.#button("agree").focus();
    } else if (does) {
      this.querySelector(".consent").hidden = true;
      this.#button("listen").focus();
      this.#hasAgreed = does !== "decline";
      if (this.#hasAgreed) {
        this.#listen(Ear);
      }
    }
  }

  #stop() {
    const [ear, failures] = [this.#ear, this.#failures];
    if (ear) {
      this.#stopped();
      this.#tell(finishing);
      this.#stopping = ear.stop().then(() => {
        this.#stopping = null;
        this.#failures === failures && this.#tell("");
        return this.#failures === failures;
      });
    }

    return this.#stopping;
  }

  // A button or a link that leaves the step waits for the last words.
  async #finishFirst(event) {
    const pressed = event.target.closest("a[href], button");
    const opensTab = pressed?.matches("a") && (event.ctrlKey || event.metaKey || event.shiftKey || pressed.target);
    const leaves = pressed?.matches("a") ? !opensTab : pressed?.type === "submit" && pressed.form;
    if (!leaves || !(this.#ear ?? this.#stopping)) {
      return;
    }

    event.preventDefault();
    event.stopPropagation();
    if (!pressed.hasAttribute("aria-busy")) {
      pressed.setAttribute("aria-busy", "true");
      const isComplete = await this.#stop();
      await new Promise((resolve) => setTimeout(resolve)); // browsers ignore a click during another one
      pressed.removeAttribute("aria-busy");
      isComplete && pressed.click();
    }
  }

  #listen(Ear) {
    const ear = this.#ear = new Ear({
      talking: () => this.#talking(),
      guessed: (words) => this.#write(words, words),
      heard: (words) => this.#write(words, ""),
      paused: () => this.#pause(),
      failed: (trouble) => {
        this.#failures++;
        if (trouble !== "missed" && ear === this.#ear) {
          ear.abort();
          this.#stopped();
        }

        this.#tell(troubles[trouble]);
      },
    }, this.getAttribute("hears"));
    this.#button("listen").setAttribute("aria-pressed", true);
    this.#tellListening();
    ear.start();
  }

  #stopped() {
    this.#ear = null;
    this.#setTalking(false);
    this.#button("listen").setAttribute("aria-pressed", false);
    this.#tell("");
  }

  #talking() {
    this.#setTalking(this.#ear !== null);
  }

  #setTalking(isTalking) {
    this.toggleAttribute("data-talking", isTalking);
  }

  // Into the field where people type, after what is there. So it's a draft like any other until it's sent.
  #write(words, guess) {
    const field = this.#field;
    if (field) {
      const kept = field.value.endsWith(this.#guess) ? field.value.length - this.#guess.length : undefined;
      field.value = [field.value.slice(0, kept).trimEnd(), words].filter(Boolean).join(" ");
      field.scrollTop = field.scrollHeight;
      field.dispatchEvent(new Event("input", { bubbles: true }));
      this.#guess = guess;
    }
  }

  #pause() {
    this.#guess = "";
    this.#setTalking(false);
  }

  #tellListening() {
    const place = this.hasAttribute("hears") ? "this site's speech service" : "your browser's maker";
    this.#tell(this.#ear ? `Listening. Your voice goes to ${place}.` : "");
  }

  #tell(words) {
    const status = this.querySelector("[role=status]");
    if (status.textContent !== words) {
      status.textContent = words;
    }
  }
}

if (!customElements.get("room-speech")) {
  customElements.define("room-speech", RoomSpeech);
}
