// Back-of-the-envelope estimates that compute themselves.

import { calculate } from "./calculator.js";

const pauseMs = 800; // in typing, before a result is read out
const mismatch = "These units don't match.";

// <sizing-sheet><textarea name="text"></textarea></sizing-sheet>: shows beside each line what it comes to. The text
// stays the page's: its events bubble, and a page that sets it calls update(). Where the text is not to be changed, it
// stands in a <p class="typed"> instead, which has its results in data-results.
class SizingSheet extends HTMLElement {
  #lines = document.createElement("div"); // the same text in the same place, unseen, so that results find their lines
  #status = document.createElement("p");
  #results = [];
  #calculated = ""; // the text that the results are for
  #said = "";
  #timer = 0;
  #left = new AbortController();

  connectedCallback() {
    this.#left = new AbortController();
    const { signal } = this.#left;
    this.#lines.className = "results";
    this.#status.className = "visually-hidden";
    this.#status.setAttribute("role", "status");
    this.addEventListener("input", () => this.update(), { signal });
    this.addEventListener("focusin", () => this.update(), { signal });
    this.addEventListener("keyup", () => this.#sayLater(), { signal });
    this.addEventListener("scroll", () => this.#follow(), { signal, capture: true, passive: true });
    window.addEventListener("pageshow", () => this.update(), { signal }); // browsers bring back what was typed

    const size = new ResizeObserver(() => this.#follow());
    const content = new MutationObserver(() => this.#complete(size));
    content.observe(this, { childList: true });
    this.#complete(size);
    signal.addEventListener("abort", () => {
      size.disconnect();
      content.disconnect();
      clearTimeout(this.#timer);
    });
  }

  disconnectedCallback() {
    this.#left.abort();
  }

  get #text() { return this.querySelector("textarea, .typed"); }

  // Enhanced navigation makes the page what the server sent, which is this element with nothing but its text.
  #complete(size) {
    if ([this.#lines, this.#status].some((part) => part.parentNode !== this)) {
      this.append(this.#lines, this.#status);
    }

    if (this.#text) {
      this.#lines.setAttribute("aria-hidden", this.#text.matches("textarea")); // there, the status says the results
      size.observe(this.#text);
      this.update();
    }
  }

  update() {
    const text = this.#text?.value ?? this.#text?.textContent ?? "";
    if (this.#text?.dataset.results) {
      this.#show(text, JSON.parse(this.#text.dataset.results));
      return;
    }

    // Until the server answers, the lines that haven't changed keep their results.
    const earlier = this.#calculated.split("\n");
    const kept = text.split("\n").map((line, index) =>
      this.#results[line === earlier[index] ? index : earlier.indexOf(line)] ?? "");
    this.#show(text, kept);
    calculate(this, "sheet", { text }, (results) => this.#show(text, results ?? kept));
  }

  #show(text, results) {
    this.#calculated = text;
    this.#results = results;
    this.#lines.replaceChildren(...text.split("\n").map((line, index) => this.#line(line, this.#results[index])));
    this.style.setProperty("--letters", Math.max(6, ...this.#results.map((result) => result?.length ?? 0)));
    this.#follow();
    this.#sayLater();
  }

  #line(text, result) {
    const line = document.createElement("div");
    line.textContent = text || "\u200b"; // an empty line is as high as any
    if (result) {
      const shown = document.createElement("span");
      shown.textContent = result;
      if (result === "?") {
        shown.title = mismatch;
      }

      line.append(shown);
    }

    return line;
  }

  // A scroll bar takes its width from the text, which then wraps earlier.
  #follow() {
    if (this.#text) {
      const { clientWidth, clientHeight, offsetLeft, offsetTop, clientLeft, clientTop, scrollTop } = this.#text;
      this.#lines.style.width = `${clientWidth}px`;
      this.#lines.style.height = `${clientHeight}px`;
      this.#lines.style.left = `${offsetLeft + clientLeft}px`;
      this.#lines.style.top = `${offsetTop + clientTop}px`;
      this.#lines.scrollTop = scrollTop;
    }
  }

  // Screen readers hear the result of the line that the person is in, once they pause.
  #sayLater() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      if (document.activeElement !== this.#text) {
        return;
      }

      const line = this.#text.value.slice(0, this.#text.selectionEnd).split("\n").length - 1;
      const result = this.#results[line] ?? "";
      const said = `${line} ${result}`;
      if (said !== this.#said) {
        this.#said = said;
        this.#status.textContent = result === "?" ? mismatch : result && `= ${result.replace(/\/s$/, " per second")}`;
      }
    }, pauseMs);
  }
}

if (!customElements.get("sizing-sheet")) {
  customElements.define("sizing-sheet", SizingSheet);
}
