// The room of a mock interview. Its forms are sent without leaving the page, and the parts with an id follow the server:
// the partner's page, another tab and this one show the same.

import { fetchPage } from "../../shared/page-updates.js";
import { Layout } from "./layout.js";
import { replace, shape } from "./parts.js";
import { attendScript } from "./script.js";
import { openVersions } from "./versions.js";

const parts = [
  "task", "stages", "clock", "partner", "next", "heard", "asks", "moves", "Notes", "Sizing", "exercise", "code",
  "board-run", "board-runner",
];
const togetherMs = 100; // changes that come within it are fetched together
const retryMs = 3000;
const waiting = "No connection. Reconnecting… Your work is safe.";
const latestRun = "#lines > li:has(scenario-widget):has(+ .bubble:not(.mine):last-child)"; // its question stays in view

const isUnavailable = (answer) => answer === null || answer.status >= 500;

function type(field, text) {
  field.value = text;
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

// <mock-room data-follows="address">: the address streams the number of each change; who practices alone needs none.
class MockRoom extends HTMLElement {
  #left = new AbortController();
  #isStale = false;
  #isRefreshing = false;
  #changes = null;
  #layout;

  connectedCallback() {
    this.#left = new AbortController();
    const { signal } = this.#left;
    this.addEventListener("submit", (event) => this.#act(event), { signal });
    this.addEventListener("click", ({ target }) => target.matches("[data-versions]") && openVersions(target), {
      signal,
    });
    this.addEventListener("keydown", (event) => this.#sayOnEnter(event), { signal });
    // Timers and streams rest while a phone sleeps.
    document.addEventListener("visibilitychange", () => document.hidden || this.#refresh(), { signal });
    this.addEventListener("stale", (event) => {
      event.preventDefault();
      this.#refresh();
    }, { signal });
    attendScript(this, () => this.#refresh(), signal);
    this.#tieBoard(signal);
    this.#layout = new Layout(this.querySelector(".room"), () => this.#scroll(), signal);
    const seconds = setInterval(() => this.#tick(), 1000);
    signal.addEventListener("abort", () => clearInterval(seconds));
    if (this.dataset.follows) {
      document.addEventListener("visibilitychange", () => this.#follow(), { signal });
      this.#follow();
    }

    this.#arrange();
    this.#scroll();
    this.#keepEndInView(signal);
  }

  disconnectedCallback() {
    this.#left.abort();
    this.#changes?.close();
  }

  // The whiteboard is saved as the hidden field beside it, which may have been given an unsent drawing already.
  #tieBoard(signal) {
    const board = this.querySelector("form white-board");
    const field = board?.closest("form").elements.text;
    if (board) {
      const show = () => board.setAttribute("value", field.value);
      field.addEventListener("change", show, { signal });
      board.addEventListener("change", () => {
        field.value = board.value;
        field.dispatchEvent(new Event("input", { bubbles: true }));
      }, { signal });
      this.addEventListener("designrun", () => this.querySelector("#board-run form")?.requestSubmit(), { signal });
      show();
    }
  }

  // A browser connects again by itself, but not after an error such as a proxy sends while the server restarts.
  // Hidden tabs don't stream: over HTTP/1.1, a browser has only six connections to a site.
  #follow() {
    this.#changes?.close();
    if (document.hidden || !this.isConnected) {
      return;
    }

    const changes = new EventSource(this.dataset.follows);
    this.#changes = changes;
    changes.addEventListener("message", () => this.#refresh());
    changes.addEventListener("error", () => {
      if (changes.readyState === EventSource.CLOSED) {
        setTimeout(() => this.#changes === changes && this.#follow(), retryMs);
        this.#refresh();
      }
    });
  }

  // With Shift, Enter begins a line.
  #sayOnEnter(event) {
    const isSaying = event.target.matches(".say textarea") && event.key === "Enter" && !event.shiftKey;
    if (isSaying && !event.isComposing && event.keyCode !== 229) { // Safari's Enter that accepts a word
      event.preventDefault();
      event.target.form.requestSubmit(event.target.form.querySelector("button"));
    }
  }

  async #act(event) {
    const { target: form, submitter } = event;
    if (!form.matches("[data-acts]")) {
      return;
    }

    event.preventDefault();
    if (submitter?.hasAttribute("aria-busy")) {
      return; // pressed twice
    }

    submitter?.setAttribute("aria-busy", "true");
    const body = new FormData(form, submitter);
    const words = form.elements.text?.value ?? "";
    if (words) {
      type(form.elements.text, ""); // what is typed from now on is said next
    }

    await window.drafts.save(); // the report shows them, and a model reads them
    const answer = await fetchPage(form.action, { method: "POST", body });
    submitter?.removeAttribute("aria-busy");
    if (answer?.ok && new URL(answer.url).pathname !== location.pathname) {
      location.href = answer.url;
    } else if (answer?.ok) {
      form.closest("#claims, #fixes")?.removeAttribute("open");
      this.#show(answer.page);

      if (form.matches("#code")) {
        this.#layout.show("talk");
      }
    } else if (answer?.status === 422) {
      this.#tell(answer.text); // why code wasn't judged
      this.#layout.show("talk");
    } else {
      this.#giveBack(words);
      this.#tell(isUnavailable(answer) ? "No connection. Nothing is lost: try again in a moment." : "");
      if (answer) {
        await this.#refresh(); // somebody was faster, or the page is old
      }

      if (answer?.status === 409) {
        this.#tell(answer.text); // after the refresh, which clears the message
      }
    }
  }

  // What was not heard can be said again.
  #giveBack(words) {
    const field = this.querySelector(".say textarea");
    if (words && field) {
      type(field, [words, field.value].filter(Boolean).join("\n"));
    }
  }

  #tell(words) {
    let status = this.querySelector(".talk > [role=alert]");
    if (!status) {
      status = document.createElement("p");
      status.setAttribute("role", "alert");
      this.querySelector(".talk").append(status);
    }

    if (status.textContent !== words) {
      status.textContent = words; // a screen reader announces every change
    }
  }

  // One at a time: what changes in the meantime is fetched after it.
  async #refresh() {
    this.#isStale = true;
    if (this.#isRefreshing) {
      return;
    }

    this.#isRefreshing = true;
    while (this.#isStale && this.isConnected) {
      await new Promise((resolve) => setTimeout(resolve, togetherMs));
      this.#isStale = false;
      const last = this.querySelector("#lines > li:last-child")?.id.replace("line-", "") ?? "";
      const answer = await fetchPage(`${location.pathname}?after=${last}`, { cache: "no-store" });
      while (window.isLeaving()) {
        await new Promise((resolve) => setTimeout(resolve, togetherMs));
      }

      if (answer?.ok) {
        this.#show(answer.page);
      } else if (answer?.status === 404) {
        // It was deleted, the person has signed out, or their match is over.
        this.dataset.home ? location.assign(this.dataset.home) : location.reload();
      } else if (answer?.status === 401) {
        location.reload(); // A company's sign-in is overdue, and opening a page renews it.
      } else if (isUnavailable(answer)) {
        this.#tell(waiting);
        this.#isStale = true;
        await new Promise((resolve) => setTimeout(resolve, retryMs));
      }
    }

    this.#isRefreshing = false;
  }

  #show(page) {
    const room = page?.querySelector("mock-room");
    if (!room) {
      location.reload();
      return;
    }

    if (Number(room.dataset.latest) < Number(this.dataset.latest)) {
      return; // a later answer was faster
    }

    this.dataset.latest = room.dataset.latest;
    this.#take(page);
    this.#tell("");
    this.#arrange();
  }

  #take(page) {
    document.title = page.title;
    for (const id of parts) {
      const [before, after] = [this.querySelector(`#${id}`), page.getElementById(id)];
      const isOwn = before?.matches("form *") || [before, after].every((one) => one?.matches("[data-stays]")); // to write on
      if (before && after && !isOwn && shape(before) !== shape(after)) {
        replace(before, after);
      }
    }

    const board = this.querySelector("[data-board]");
    const drawn = page.querySelector("[data-board]")?.dataset.board;
    if (board && drawn !== undefined && board.dataset.board !== drawn) {
      board.dataset.board = drawn;
      board.querySelector("white-board").value = drawn;
    }

    if (!page.querySelector(".voices")) {
      this.querySelector(".voices")?.remove();
    }

    const added = [...page.querySelectorAll("#lines > li")].filter((line) => !document.getElementById(line.id));
    if (added.length > 0) {
      this.querySelector("#lines").append(...added);
      this.#layout.heard();
      this.#scroll(added.map((line) => line.querySelector("scenario-widget")?.closest(".bubble")).find(Boolean));
    }

    this.#layout.follow(page.querySelector(".room"));
  }

  // A stage is as wide as it takes long.
  #arrange() {
    this.querySelectorAll("[data-minutes]").forEach((stage) => { stage.style.flexGrow = stage.dataset.minutes; });
  }

  // The latest line is seen from its beginning. A new run comes before the question that follows it.
  #scroll(line = this.querySelector(`${latestRun}, #lines > li:last-child`)) {
    line?.scrollIntoView({ block: line.offsetHeight > 300 ? "start" : "nearest" });
  }

  // What grows below the conversation, such as a long answer or the controls for speech, doesn't cover its last line.
  #keepEndInView(signal) {
    const lines = this.querySelector("#lines");
    let height = lines.clientHeight;
    const sizes = new ResizeObserver(() => {
      const wasAtEnd = lines.scrollTop + height >= lines.scrollHeight - 8;
      lines.scrollTop = wasAtEnd ? lines.scrollHeight : lines.scrollTop;
      height = lines.clientHeight;
    });
    sizes.observe(lines);
    signal.addEventListener("abort", () => sizes.disconnect());
  }

  // The bar of the stage fills.
  #tick() {
    const stage = this.querySelector("[aria-current=step] progress");
    if (!stage || !this.querySelector("#clock").hasAttribute("data-running")) {
      return;
    }

    const spent = Number(stage.dataset.spent ?? stage.getAttribute("value")) + 1;
    stage.dataset.spent = spent;
    stage.value = spent;
  }
}

if (!customElements.get("mock-room")) {
  customElements.define("mock-room", MockRoom);
}
