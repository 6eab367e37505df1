// <code-bench>: an editor with its verdicts (Features/Code/Workbench.razor). It sends the form in the background and puts
// the parts of the answer into the page, so the editor keeps its caret and its undo history.

import { fetchPage, patch } from "../../shared/page-updates.js";

const troubles = {
  0: "We can't reach the server. Your code is still here, so try again in a moment.",
  400: "This page has expired. Reload it and try again.",
  413: "That's too large. We read up to 20 KB of code.",
  other: "Something went wrong on our side. Your code is still here, so try again in a moment.",
};

export class CodeBench extends HTMLElement {
  #request = new AbortController();
  #judged = null; // the code that the page's verdict is about

  constructor() {
    super();
    this.addEventListener("submit", (event) => event.target === this.#form && this.#judge(event), true);
    this.addEventListener("input", ({ target }) => target.matches("textarea") && this.#edit());
    this.addEventListener("change", ({ target }) => target.files?.length > 0 && this.#button.click());
    this.addEventListener("draftrestored", () => this.#dropLinkedVerdict());
    this.addEventListener("click", (event) => this.#click(event));
    this.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.defaultPrevented) {
        event.preventDefault();
        this.#button.click();
      }
    });
    this.leave = () => this.#request.abort();
  }

  get #editor() { return this.querySelector("code-editor"); }
  get #form() { return this.#editor.closest("form"); }
  get #button() { return this.querySelector("[data-judges]"); }

  // Leaving closes the request, which takes it out of the judge's queue.
  connectedCallback() {
    window.Blazor.addEventListener("enhancednavigationstart", this.leave);
    this.#dropLinkedVerdict();
  }

  disconnectedCallback() {
    window.Blazor.removeEventListener("enhancednavigationstart", this.leave);
    this.leave();
  }

  async #judge(event) {
    event.preventDefault();
    this.#request.abort();
    const { signal } = this.#request = new AbortController();
    const [fields, code] = [new FormData(this.#form), this.#editor.code];
    const upload = this.#form.querySelector("[type=file]");
    const hasFile = upload?.files.length > 0;
    const isTooLarge = upload?.files[0]?.size > 1e6;
    hasFile && (upload.value = "");
    fields.set("scripted", "true");
    this.#say("Trying every interleaving…", "busy");
    const answer = isTooLarge ? { status: 413 }
      : await fetchPage(this.#form.action, { method: "POST", body: fields, signal });
    const page = answer?.ok ? answer.page : null;
    if (signal.aborted) {
      return;
    }

    const status = page?.getElementById("code-status");
    if (!status || status.dataset.state === "trouble") {
      this.#say(status?.textContent ?? troubles[answer?.status ?? 0] ?? troubles.other, "trouble");
      return;
    }

    hasFile && this.#editor.replace(page.querySelector("code-editor textarea").value);
    this.#judged = hasFile ? this.#editor.code : code;
    this.#show(page);
  }

  #show(page) {
    for (const part of this.querySelectorAll("[data-part]")) {
      patch(part, page);
    }

    this.#editor.mark([]);
    this.#say(page.getElementById("code-status").textContent, "verdict");
    if (this.#editor.code !== this.#judged) {
      this.#edit(); // they went on typing, so the focus stays
      return;
    }

    const heading = this.querySelector("h1");
    const line = Number(heading.dataset.line);
    const run = this.querySelector("code-run");
    const isStacked = matchMedia("(max-width: 1000px)").matches;
    heading.parentElement.scrollIntoView({ block: "nearest" });
    if (isStacked) {
      (line ? this.#form : run)?.scrollIntoView({ block: "nearest" });
    }

    if (line) {
      isStacked && this.#say(this.querySelector("#code-status").textContent); // the heading is out of sight
      this.#editor.mark([{ line, kind: "bad", note: heading.dataset.note }]);
      this.#editor.goTo(line);
      this.#editor.focus();
    } else {
      heading.focus({ preventScroll: true });
      run && customElements.whenDefined("code-run").then(() => run.focus({ preventScroll: true }));
    }
  }

  // A link's verdict is about the link's code, which a draft may have replaced.
  #dropLinkedVerdict() {
    const field = this.querySelector("code-editor textarea");
    if (field && this.querySelector("#code-head .code-mark")) {
      this.#judged = field.defaultValue;
      if (field.value !== field.defaultValue) {
        this.#showTask(null);
      }
    }
  }

  #edit() {
    if (this.#judged !== null && !this.hasAttribute("data-busy")) {
      this.#say(this.#editor.code === this.#judged ? "" : "You've changed the code since this verdict.");
    }
  }

  // A touch keyboard has no Undo, so it asks before the learner's own code is replaced.
  #askToReplace(replace) {
    const buttons = [...this.querySelectorAll("[data-start]")];
    const isGiven = buttons.some(({ dataset }) => dataset.start === this.#editor.code);
    if (isGiven || !matchMedia("(pointer: coarse)").matches) {
      replace();
    } else {
      this.querySelector("#replace-code [data-confirms]").onclick = replace;
      this.querySelector("#replace-code").showPopover();
    }
  }

  // The last verdict and its solution don't belong beside other code.
  async #showTask(helpId) {
    if (this.querySelector("#code-head .code-mark")) {
      this.#request.abort();
      const { signal } = this.#request = new AbortController();
      const answer = await fetchPage(this.#form.action, { signal });
      if (signal.aborted || !answer?.ok) {
        return;
      }

      this.#judged = null;
      this.querySelectorAll("[data-part]").forEach((part) => patch(part, answer.page));
      this.#editor.mark([]);
      helpId === null && this.#say("");
    }

    document.getElementById(helpId)?.toggleAttribute("open", true);
  }

  #click(event) {
    const { start, says = "", opens, showsTask } = event.target.closest("[data-start]")?.dataset ?? {};
    if (start !== undefined) {
      this.#askToReplace(() => {
        this.#editor.replace(start);
        this.#editor.focus();
        this.#say(`${says} Undo brings your code back.`.trim());
        showsTask === undefined || this.#showTask(opens);
      });
    }

    // A link to a place on this page would load it again, without its verdict.
    const place = document.getElementById(event.target.closest("[data-shows]")?.dataset.shows);
    if (place) {
      event.preventDefault();
      place.open = true;
      place.scrollIntoView({ block: "nearest" });
      place.querySelector("summary")?.focus();
    }
  }

  #say(words, state = "") {
    const status = this.querySelector("#code-status");
    status.dataset.state = state;
    this.toggleAttribute("data-busy", state === "busy");
    if (status.textContent !== words) {
      status.textContent = words;
    }
  }
}
