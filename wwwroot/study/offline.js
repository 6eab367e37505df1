// The page's side of service-worker.js: what is saved for offline use and when, and the answers that wait to be sent.

const { serviceWorker } = navigator; // missing without HTTPS
serviceWorker?.register(document.documentElement.dataset.worker).catch(() => {}); // the next page asks again

// Resolves to whether all of the pages are saved.
async function save(addresses) {
  const { active } = await serviceWorker.ready;
  const { port1, port2 } = new MessageChannel();
  active.postMessage(addresses, [port2]);
  return new Promise((resolve) => port1.onmessage = ({ data }) => resolve(data));
}

// A page that passes through the service worker is saved by it; the first ones came before it did.
if (serviceWorker?.controller === null) {
  save([location.pathname]);
}

// Signing out leaves a cookie. What was saved to read goes then; recordings and unsent text stay.
async function forgetIfSignedOut() {
  const cookie = document.cookie.match(/(?:__Host-)?interview-signed-out(?==)/)?.[0];
  if (!cookie) {
    return;
  }

  localStorage.removeItem("offline-practice"); // offline-session.js
  const names = await globalThis.caches?.keys() ?? [];
  await Promise.all(names.map((name) => caches.delete(name)));
  document.cookie = `${cookie}=; path=/; max-age=0${location.protocol === "https:" ? "; secure" : ""}`;
  if (serviceWorker) {
    save(["/offline"]);
  }
}

forgetIfSignedOut();
window.Blazor.addEventListener("enhancedload", forgetIfSignedOut);

// [data-offline-text]: what a heading says instead if the browser knows that it has no network.
function showOfflineText() {
  const heading = document.querySelector("[data-offline-text]");
  if (heading && !navigator.onLine) {
    document.title = heading.textContent = heading.dataset.offlineText;
  }
}

showOfflineText();
window.Blazor.addEventListener("enhancedload", showOfflineText);

// <offline-copy href="/practice/offline" version="3">: saves that page, and again whenever the version changes.
class OfflineCopy extends HTMLElement {
  static observedAttributes = ["version"];

  attributeChangedCallback() {
    if (serviceWorker) {
      save([this.getAttribute("href")]);
    }
  }
}

// <saved-pages hidden>: shows only its links to pages that are saved, or removes itself if there are none.
class SavedPages extends HTMLElement {
  async connectedCallback() {
    const entries = [...this.querySelectorAll("li")];
    const saved = await Promise.all(entries.map((entry) => globalThis.caches?.match(entry.querySelector("a").href)));
    entries.filter((_, index) => !saved[index]).forEach((entry) => entry.remove());
    saved.some(Boolean) ? this.removeAttribute("hidden") : this.remove();
  }
}

for (const [name, element] of [["offline-copy", OfflineCopy], ["saved-pages", SavedPages]]) {
  if (!customElements.get(name)) {
    customElements.define(name, element);
  }
}

// [data-saves="address address"]: a button that saves those pages.
document.addEventListener("click", async ({ target }) => {
  const button = target.closest("[data-saves]");
  if (!button) {
    return;
  }

  const status = button.parentElement.querySelector("[role=status]");
  status.textContent = "Saving…";
  const pages = button.dataset.saves.split(" ").map((address) => new URL(address, location.href).href);
  const isSaved = serviceWorker && await save(pages);
  status.textContent = isSaved
    ? "Saved. You can read all topics without a connection."
    : "Not saved: check your connection, and try again.";
});

// Answers that were given offline wait here, each under an id of its own: however often it's sent, it counts once.
const waiting = "offline-answer ";
const waitingKeys = () => Object.keys(localStorage).filter((key) => key.startsWith(waiting));
let sending = Promise.resolve();
let refused = 0;

async function sendAnswers() {
  const answers = waitingKeys().map((key) => ({ key, ...JSON.parse(localStorage.getItem(key)) }));
  for (const { key, at, ...answer } of answers.sort((one, other) => one.at - other.at)) {
    const reply = await fetch(`/practice/offline/answers/${key.slice(waiting.length)}`, {
      method: "PUT",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ ...answer, secondsAgo: Math.max(0, Math.round((Date.now() - at) / 1000)) }),
    }).catch(() => null);
    if (reply === null) {
      break;
    }

    if (reply.ok || reply.status === 422) {
      localStorage.removeItem(key);
      refused += reply.ok || answer.previousTry ? 0 : 1;
    }
  }

  if (waitingKeys().length < answers.length && location.pathname === "/" && !window.isLeaving()) {
    location.reload(); // today's list was rendered without these answers
  }

  const { length } = waitingKeys().filter((key) => !JSON.parse(localStorage.getItem(key)).previousTry);
  const sentences = [
    length && (length === 1 ? "1 answer is waiting." : `${length} answers are waiting.`),
    refused && `${refused} didn't count: the question has changed, or the answer couldn't be read.`,
  ];
  document.querySelectorAll("[data-waiting]").forEach((note) => {
    note.textContent = sentences.filter(Boolean).join(" ");
  });
}

function sendInTurn() {
  sending = sending.then(sendAnswers);
}

document.addEventListener("answered", ({ detail }) => {
  localStorage.setItem(waiting + detail.id, JSON.stringify({ ...detail, at: Date.now() }));
  sendInTurn();
});
window.addEventListener("online", sendInTurn);
window.Blazor.addEventListener("enhancedload", sendInTurn);
sendInTurn();
