// @ts-check
// Keeps the rest of a scenario's page in step with its widget: the details below, and the user's progress.
import { details, find, findAll } from "./view.js";

/** @typedef {{ importPageUpdates: () => Promise<typeof import("../../shared/page-updates.js") | null> }} App */

const importPageUpdates = () => /** @type {App} */ (/** @type {unknown} */ (window)).importPageUpdates();

let saving = Promise.resolve();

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
 * @returns {Promise<boolean>} Whether the details now match the URL.
 */
export async function refresh(url, signal) {
  const updates = await importPageUpdates();
  const response = await updates?.fetchPage(url, { signal });
  if (response?.page && !signal.aborted) {
    for (const part of findAll(document.body, `${details}, #take-control`)) {
      updates?.patch(part, response.page);
    }
  }

  return response?.ok ?? false;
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
  const response = await fetch(form.action, { method: "POST", body, redirect: "manual", keepalive: true })
    .catch(() => null);
  const isSaved = response?.type === "opaqueredirect";
  for (const challenge of challenges) {
    challenge.toggleAttribute("data-saved", isSaved);
    challenge.removeAttribute("data-saving");
  }
}
