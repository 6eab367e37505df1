// @ts-check
// Keeps the rest of a scenario's page in step with its widget: the URL, the details below, and the user's progress.
import { fetchPage, patch } from "../../shared/page-updates.js";
import { find, findAll } from "./view.js";

// Browsers limit how often the URL may change.
const settleMs = 150;

let pending = new AbortController();
let saving = Promise.resolve();

/** @type {{ Blazor?: EventTarget }} */ (window).Blazor
  ?.addEventListener("enhancednavigationstart", () => pending.abort());

/**
 * @param {HTMLElement} widget
 * @param {string} query
 * @param {boolean} hasLeftPlayback Adds a history entry, so that Back returns to the user's run.
 * @param {AbortSignal} lifetime
 */
export function update(widget, query, hasLeftPlayback, lifetime) {
  if (lifetime.aborted) {
    return;
  }

  const url = `${widget.dataset.url}?${query}`;
  if (hasLeftPlayback) {
    history.pushState(history.state, "", url);
  }

  pending.abort();
  pending = new AbortController();
  const { signal } = pending;
  setTimeout(() => signal.aborted || lifetime.aborted || refresh(url, signal), settleMs);
}

/** @param {HTMLElement} widget */
export function saveChallenges(widget) {
  const solved = findAll(widget, ".widget-challenge[data-solved]:not([data-saved], [data-saving])");
  if (solved.length > 0) {
    const settings = find(solved[0], "[name=settings]").getAttribute("value") ?? "";
    solved.forEach((challenge) => challenge.toggleAttribute("data-saving", true));
    saving = saving.then(() => save(solved, settings)); // One at a time, because the first may create the guest.
  }
}

/**
 * @param {string} url
 * @param {AbortSignal} signal
 */
async function refresh(url, signal) {
  history.replaceState(history.state, "", url);
  const response = await fetchPage(url, { signal });
  if (signal.aborted) {
    return;
  }

  for (const part of findAll(document.body, "#notices, #take-control, #numbers, #events, #embed-link")) {
    part.hidden = !response?.ok; // They'd describe other settings.
    if (response?.page) {
      patch(part, response.page);
    }
  }
}

/**
 * If saving fails, the challenge offers a button to try again.
 * @param {HTMLElement[]} challenges
 * @param {string} settings
 */
async function save(challenges, settings) {
  const form = /** @type {HTMLFormElement | null} */ (document.getElementById("challenge-progress"));
  if (!form) {
    return;
  }

  const body = new FormData(form);
  body.set("settings", settings);
  const response = await fetchPage(form.action, { method: "POST", body, redirect: "manual", keepalive: true });
  const isSaved = response?.type === "opaqueredirect";
  for (const challenge of challenges) {
    challenge.toggleAttribute("data-saved", isSaved);
    challenge.removeAttribute("data-saving");
  }
}
