// Talking to the app's interviewer, and hearing it. Whatever fails here, the round goes on in writing.

import { saidIn, tokens } from "../room/parts.js";
import { BrowserEar } from "./browser-ear.js";
import { EndpointEar } from "./endpoint-ear.js";
import { Reader } from "./reader.js";

const troubles = {
  unsupported: "This browser can't turn speech into text. Type instead, or use Chrome, Edge, or Safari.",
  denied: "To speak, allow microphone access in your browser's settings.",
  disabled: "Speech recognition is off. Turn on dictation in your system settings, or type instead.",
  microphone: "Your microphone isn't available. You can still type.",
  service: "The speech service isn't answering, so the microphone is off. You can still type.",
  missed: "We couldn't turn that into text. Say it again, or type it.",
  spent: "You've reached this hour's limit for speech. You can still type.",
  mute: "This browser can't read aloud.",
};

// <room-speech hears="address" speaks="address">: without an address, the browser does that part.
class RoomSpeech extends HTMLElement {
  #left = new AbortController();
  #ear = null;
  #reader = null;
  #hasAgreed = false;
  #isTalking = false;
  #hasWords = false; // since the last pause: a cough doesn't send what was typed
  #guess = ""; // what stands in the field, but may still be heard differently

  get #room() { return this.closest("mock-room"); }
  get #field() { return (this.#room ?? this.closest("form"))?.querySelector(".say textarea"); }

  connectedCallback() {
    this.#left = new AbortController();
    const { signal } = this.#left;
    this.addEventListener("click", ({ target }) => this.#press(target.dataset.does), { signal });
    this.#room?.addEventListener("lines", ({ detail }) => this.#read(detail), { signal });
    window.addEventListener("pagehide", () => this.#end(), { signal });
  }

  disconnectedCallback() {
    this.#left.abort();
    this.#end();
  }

  #end() {
    this.#stopReading();
    this.#ear?.abort();
    this.#stopped();
  }

  #button(does) { return this.querySelector(`[data-does=${does}]`); }

  #press(does) {
    const Ear = this.hasAttribute("hears") ? EndpointEar : BrowserEar;
    if (does === "read") {
      this.#reader ? this.#stopReading() : this.#startReading();
    } else if (does === "listen" && this.#ear) {
      this.#ear.stop();
      this.#stopped();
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

  #listen(Ear) {
    const ear = this.#ear = new Ear({
      talking: () => this.#talking(),
      guessed: (words) => this.#write(words, words),
      heard: (words) => this.#write(words, ""),
      paused: () => this.#send(),
      failed: (trouble) => {
        if (trouble !== "missed" && ear === this.#ear) {
          ear.abort();
          this.#stopped();
        }

        this.#tell(troubles[trouble]);
      },
    }, this.getAttribute("hears"));
    this.#button("listen").setAttribute("aria-pressed", true);
    this.#reader?.skip();
    this.#tellListening();
    ear.start();
  }

  #stopped() {
    this.#ear = null;
    this.#guess = "";
    this.#setTalking(false);
    this.#button("listen").setAttribute("aria-pressed", false);
    this.#tell("");
  }

  #talking() {
    this.#setTalking(this.#ear !== null);
    this.dispatchEvent(new Event("speaking", { bubbles: true }));
  }

  // The interviewer lets the candidate finish.
  #setTalking(isTalking) {
    this.#isTalking = isTalking;
    this.toggleAttribute("data-talking", isTalking);
    this.#reader?.hold(isTalking);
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
      this.#hasWords ||= words !== "";
    }
  }

  #send() {
    const field = this.#field;
    if (field?.form.querySelector("[aria-busy]")) {
      setTimeout(() => this.#send(), 200); // the words before these are still on their way
      return;
    }

    // Outside a room, a question gets one answer, so a pause to think must not send it.
    if (this.#room && this.#hasWords && field?.value.trim()) {
      field.form.requestSubmit(field.form.querySelector("button"));
      this.#tellListening();
    }

    this.#hasWords = false;
    this.#guess = "";
    this.#setTalking(false);
  }

  // It begins with what the interviewer said since the candidate's last line.
  #startReading() {
    if (!this.hasAttribute("speaks") && !window.speechSynthesis) {
      this.#tell(troubles.mute);
      return;
    }

    this.#reader = new Reader(this.getAttribute("speaks"), () => this.#room.querySelector(tokens).value, {
      reading: (isReading) => this.#ear?.hold(isReading), // or it would hear the loudspeaker
      failed: () => this.#tell(troubles.mute),
    });
    this.#button("read").setAttribute("aria-pressed", true);
    this.#reader.hold(this.#isTalking);
    const lines = [...this.#room.querySelectorAll("#lines > li")];
    this.#read(lines.slice(lines.findLastIndex((line) => line.matches(".mine")) + 1).slice(-2));
  }

  #stopReading() {
    this.#reader?.skip();
    this.#reader = null;
    this.#button("read").setAttribute("aria-pressed", false);
  }

  // Who answers or goes on to the next stage has heard enough of what came before.
  #read(lines) {
    if (lines.some((line) => line.matches(".begins")) || (!this.#ear && lines.some((line) => line.matches(".mine")))) {
      this.#reader?.skip();
    }

    lines.filter(saidIn).forEach((line) => this.#reader?.add(line.id.replace("line-", ""), saidIn(line)));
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
