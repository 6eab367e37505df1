// The few things that a page cannot do without a script: loading other scripts, keys, and coming back.

// Each script runs once, even if a fetched part names it without its fingerprint. Browsers can cache a failed import,
// so each retry has a new URL fragment.
const scripts = new Map();
const retryFragments = new Map();
const getScriptName = ({ dataset }) => dataset.loads.replace(/\.[a-z0-9]{10}\.js$/, ".js");
function importScript(element) {
  const name = getScriptName(element);
  if (!scripts.has(name)) {
    const url = new URL(element.dataset.loads + (retryFragments.get(name) ?? ""), document.baseURI);
    scripts.set(name, import(url).catch((error) => {
      scripts.delete(name);
      retryFragments.set(name, `#${Date.now()}`);
      throw error;
    }));
  }

  return scripts.get(name);
}

// [data-loads="file"]: the script comes as soon as the element is in the page, however it got there.
function loadScriptsOf(node) {
  if (node instanceof Element) {
    [node, ...node.querySelectorAll("[data-loads]")]
      .filter((element) => element.matches("[data-loads]:not([data-on-demand])")).forEach(importScript);
  }
}

// With [data-on-demand], it waits until it's asked for by name.
const onDemandScripts = new Map([...document.querySelectorAll("[data-on-demand]")]
  .map((element) => [getScriptName(element), element.cloneNode()]));
const loadScript = (name) => importScript(onDemandScripts.get(name));

new MutationObserver((changes) => changes.forEach(({ type, target, addedNodes }) =>
  (type === "attributes" ? [target] : addedNodes).forEach(loadScriptsOf)))
  .observe(document, { childList: true, subtree: true, attributeFilter: ["data-loads"] });
loadScriptsOf(document.documentElement);

// The framework's script; a lost circuit is asked for again at once, then every few seconds, for an hour.
const reconnectionOptions = {
  maxRetries: 900,
  retryIntervalMilliseconds: (attempt) => Math.min(500 * attempt, 4000),
};

// A server that is being stopped may have taken the connection a moment before. If it ends before the page is live, the
// framework's script asks for nothing more.
let hasBeenLive = false;
let needsCircuit = false;
const circuitHandlers = [{
  onCircuitOpened: () => { hasBeenLive = true; },
  onCircuitClosed: () => { needsCircuit = false; },
}];
function configureSignalR(builder) {
  const build = builder.build.bind(builder);
  builder.withStatefulReconnect({ bufferSize: 2 ** 24 }); // the default slows uploads
  builder.build = () => {
    const connection = build();
    loadScript("shared/waiting.js").then((waiting) => waiting.trackCircuit(connection), () => {}); // it's optional
    importDrafts();
    needsCircuit = true;
    connection.onclose(() => hasBeenLive || setTimeout(reloadOnceItAnswers, 1000));
    return connection;
  };
}

// To load a page in full, the framework adds "?" to the current URL, and then goes to the URL without it. After a
// fragment, that would only change the fragment, and the framework would try again forever. So the "?" goes before it.
const replaceState = history.replaceState.bind(history);
history.replaceState = (state, unused, url) =>
  replaceState(state, unused, typeof url === "string" ? url.replace(/(#.*)\?$/, "?$1") : url);

window.Blazor.start({ circuit: { reconnectionOptions, circuitHandlers, configureSignalR } });

// The framework ends the circuit when the page goes, and Back may bring that very page out of the browser's cache.
window.addEventListener("pageshow", ({ persisted }) => persisted && needsCircuit && location.reload());

// A script that reloads or redirects on its own asks this first, or it would cancel a link or a form that's under way.
// No event says that the page stays after all, as for a download, so that's assumed on its next use or after a minute.
let leftAt = -Infinity;
const isLeaving = () => performance.now() - leftAt < 60000;
window.isLeaving = isLeaving;

// Resolves to page-updates.js, or null.
window.importPageUpdates = () => loadScript("shared/page-updates.js").catch(() => null);
window.addEventListener("beforeunload", () => { leftAt = performance.now(); });
window.addEventListener("submit", ({ target, defaultPrevented }) => { // iOS has no beforeunload
  const leaves = !defaultPrevented || target.matches("[data-full-load]"); // forms.js sends that one, and then leaves
  leftAt = target.matches("[method=post]") && leaves ? performance.now() : leftAt;
});
window.Blazor.addEventListener("enhancedload", () => { leftAt = -Infinity; }); // The form was refused.
for (const use of ["pageshow", "click", "keydown", "input"]) {
  window.addEventListener(use, () => { leftAt = -Infinity; }, true);
}

// Its states reach us as classes on the dialog. Rejected: the server lives but knows the circuit no more. Hide: the
// circuit is back, but what was picked meanwhile looks picked and has reached nobody. In both cases the page is asked
// for again; where the learner was is in the database. On a page that is being left, nothing was picked: Firefox closes
// the connection as soon as a link is followed.
const dialog = document.getElementById("components-reconnect-modal");
const observer = new MutationObserver(() => {
  const isBack = dialog.matches(".components-reconnect-hide");
  if (dialog.matches(".components-reconnect-rejected") || (isBack && !isLeaving())) {
    observer.disconnect();
    reloadOnceItAnswers();
  } else if (dialog.querySelector(".reconnect-stopped") && !isLeaving()) {
    isReady();
  }
});
observer.observe(dialog, { attributeFilter: ["class"] });

// Where another node is ready, it takes the page right away. A server that is being stopped still takes a connection, and
// is gone a moment later.
async function reloadOnceItAnswers(isWanted = () => true) {
  while (isWanted() && (!await isReady() || isLeaving())) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }

  if (isWanted()) {
    location.reload();
  }
}

async function isReady() {
  const answer = await fetch("/healthz/pages", { cache: "no-store" }).catch(() => null);
  dialog.toggleAttribute("data-stopped", answer === null && !isLeaving());
  return answer?.ok ?? false;
}

// <reload-when-ready>: retries a page that failed in an outage, unless the reader has moved on.
customElements.define("reload-when-ready", class extends HTMLElement {
  connectedCallback() {
    setTimeout(() => reloadOnceItAnswers(() => this.isConnected), 3000);
  }
});

// A page may not come to life because too many others do, or because the server is about to stop: it then refuses this
// address, too. A page that fails during an outage is reloaded afterward.
const failure = document.getElementById("blazor-error-ui");
const failing = new MutationObserver(async () => {
  failing.disconnect();
  const answer = await fetch("_blazor", { cache: "no-store" }).catch(() => null);
  failure.toggleAttribute("data-full", answer?.status === 429);
  if (answer?.status === 503 || !await isReady()) {
    setTimeout(reloadOnceItAnswers, 1000);
  }
});
failing.observe(failure, { attributeFilter: ["style"] });

// If its first long poll is refused, the framework's script throws, and then waits forever without showing an error.
window.addEventListener("unhandledrejection", (event) => {
  if (needsCircuit && !hasBeenLive && event.reason?.message?.includes("Status code '429'")) {
    event.preventDefault();
    failure.style.display = "block";
  }
});

// A form of a live page has no address: its events go through the circuit. While that is lost, the browser would send the
// form itself, and leave the page for an error.
document.addEventListener("submit", (event) => {
  const isLive = event.target.getAttribute("method") === null && !event.target.hasAttribute("action");
  const isLost = dialog.matches("[class*=components-reconnect-]:not(.components-reconnect-hide)");
  if (isLive || isLost) {
    event.preventDefault();
  }
}, true);

function isPick(field) {
  return field.matches("[type=radio], [type=checkbox]");
}

// A disabled fieldset doesn't reach a fold, which would close again once the page is live.
document.addEventListener("click", (event) => {
  if (event.target.closest(".live:disabled summary")) {
    event.preventDefault();
  }
});

// Without a circuit, MudBlazor's switch would keep saying what it was when the page came.
document.addEventListener("change", ({ target }) => {
  if (target.matches("[role=switch]")) {
    target.setAttribute("aria-checked", target.checked);
  }
});

// [data-adds]: the "–" and "+" of a number field change it as typing does.
document.addEventListener("click", ({ target }) => {
  const field = target.closest("[data-adds]")?.parentElement.querySelector("input:read-write");
  if (field) {
    const sum = Number(field.value) + target.dataset.adds * (Number(field.step) || 1);
    field.value = Math.min(Math.max(Number(sum.toFixed(9)), field.min || -Infinity), field.max || Infinity);
    ["input", "change"].forEach((type) => field.dispatchEvent(new Event(type, { bubbles: true })));
  }
});

document.addEventListener("click", (event) => {
  if (event.target.closest("[data-reload]")) {
    location.reload();
  }
});

// The server writes times as they are here, from the next page on. After travel, today's list can't wait for that.
function reportTimeZone() {
  const readCookie = () => document.cookie.match(/time-zone=[^;]+/)?.[0];
  const previous = readCookie();
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const secure = location.protocol === "https:" ? "; secure" : "";
  document.cookie = `time-zone=${encodeURIComponent(timeZone)}; path=/; max-age=34560000; samesite=lax${secure}`;
  if (previous && previous !== readCookie() && location.pathname === "/") {
    location.reload();
  }
}

// The first use of Intl takes tens of milliseconds. A quiz is waiting to connect, and the page before it has reported.
if (!document.querySelector(".live .quiz") || !document.cookie.includes("time-zone=")) {
  reportTimeZone();
}
window.Blazor.addEventListener("enhancedload", reportTimeZone);

// A key that is held down and the second half of a double click do nothing: the same button means something else by then.
document.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && event.repeat && (event.target.closest?.("[data-keys]") ?? scopeOf("Enter"))) {
    event.preventDefault();
    event.stopPropagation();
  }
}, true);
let tappedAt = 0; // touch screens don't count a slow double tap in event.detail
document.addEventListener("click", (event) => {
  if (!event.isTrusted) {
    return; // not a second tap: drafts.js repeats the first one once the draft is saved
  }

  const isOnce = event.target.closest?.("[data-once]");
  if (isOnce && (event.detail > 1 || (event.detail === 1 && Math.abs(Date.now() - tappedAt) < 700))) {
    event.preventDefault();
    event.stopPropagation();
  } else {
    tappedAt = isOnce && event.detail && matchMedia("(pointer: coarse)").matches ? Date.now() : 0;
  }
}, true);

if (navigator.maxTouchPoints > 0) {
  loadScript("shared/touch-sliders.js");
}

// Keys 1 to 9 pick within the group that has the focus, else within the first that knows the key; Enter does what its main
// button says. In a player, space plays and pauses, arrows, Home and End move through the run.
document.addEventListener("keydown", (event) => {
  const { key, target } = event;
  if (event.ctrlKey || event.altKey || event.metaKey) {
    return;
  }

  const isTyping = target.matches("input:not([type=radio], [type=checkbox], [type=range]), select, textarea");
  const scope = target.closest("[data-keys]") ?? (target.matches("body, main, h1") && mayActAlone(key) ? scopeOf(key) : null);
  if (!scope) {
    return;
  }

  const number = isTyping ? null : numberField(scope, key);
  if (number) {
    number.focus(); // the digit lands in it
    number.setSelectionRange(number.value.length, number.value.length);
  } else if (/^[1-9]$/.test(key) && !isTyping) {
    const choice = ofGroup(scope, key);
    if (choice && !choice.closest("fieldset:disabled")) {
      event.preventDefault();
      choice.focus();
      choice.click();
    }
  } else if (key === "Enter" && !target.closest("a, button, summary, input, select, textarea")) {
    event.preventDefault();
    scope.querySelector("[type=submit].primary:not(:disabled)")?.click();
  } else if (/^Arrow(Up|Down)$/.test(key) && target.matches("[role=listbox]")) {
    event.preventDefault();
  } else if (/^(Home|End|ArrowLeft|ArrowRight| )$/.test(key) && !isTyping && !usesItself(target, key)) {
    const button = scope.querySelector(`[data-key="${key}"]`);
    if (button) {
      event.preventDefault();
      button.click();
    }
  }
});

// A learner can turn off what digits do while nothing has the focus: speech input types them by accident.
function mayActAlone(key) {
  return !/^[0-9]$/.test(key) || document.documentElement.dataset.singleKeys !== "off";
}

// What a key picks in a group; a group within it has keys of its own.
function ofGroup(scope, key) {
  return [...scope.querySelectorAll(`[data-key="${key}"]:not(:disabled)`)]
    .find((choice) => choice.closest("[data-keys]") === scope);
}

// Where a group asks for a number, digits begin it.
function numberField(scope, key) {
  return /^[0-9]$/.test(key) ? scope.querySelector("[data-digits]:enabled") : null;
}

// Where nothing has the focus yet: the first group with a use for the key. Home and End still scroll the page.
function scopeOf(key) {
  return /^([0-9]|ArrowLeft|ArrowRight|Enter| )$/.test(key)
    ? [...document.querySelectorAll("[data-keys]")].find((scope) => ofGroup(scope, key) ?? numberField(scope, key)) ?? null
    : null;
}

// Space presses the button that has the focus; arrows move a slider, and scroll a box that scrolls.
function usesItself(element, key) {
  return element.matches(key === " " ? "a, button, summary, input:not([type=range])" : "input, [role=region], [role=group]");
}

// Gives the page the look that the form with the settings has, and sends the touched fields in the background.
const unsavedSettings = new Set(); // a request also has the fields of any that it may overtake
window.sendSettings = async (id, touched) => {
  const form = document.getElementById(id);
  const fields = new FormData(form);
  for (const name of ["theme", "motion"]) {
    const value = fields.get(name).toLowerCase();
    document.documentElement.toggleAttribute(`data-${name}`, value !== "system");
    if (value !== "system") {
      document.documentElement.setAttribute(`data-${name}`, value);
    }
  }

  document.documentElement.dataset.singleKeys = fields.get("keys");
  unsavedSettings.add(touched);
  const names = [...unsavedSettings].flat();
  const body = new URLSearchParams([...fields].filter(([name]) => name.startsWith("_") || names.includes(name)));
  const answer = await fetch(form.action, { method: "POST", body, keepalive: true, redirect: "manual" })
    .finally(() => unsavedSettings.delete(touched));
  return answer.type === "opaqueredirect"; // a page that comes at once says what is wrong
};

// <form data-toggles>: its buttons turn something on or off without leaving the page; what they send is what they become.
document.addEventListener("submit", async (event) => {
  const { target: form, submitter } = event;
  if (!form.matches("[data-toggles]")) {
    return;
  }

  event.preventDefault();
  const fields = new FormData(form, submitter);
  const answer = await fetch(form.action, { method: "POST", body: fields, redirect: "manual" }).catch(() => null);
  if (answer?.type !== "opaqueredirect") {
    form.removeAttribute("data-toggles");
    form.requestSubmit(submitter); // the page that comes says what is wrong
    return;
  }

  const isOn = submitter.value === "on";
  const hasChanged = (item) => fields.getAll("item").includes(item);
  turn(submitter, isOn);
  for (const other of document.querySelectorAll("[data-toggles]")) {
    const items = [...other.querySelectorAll("[name=item]")].map((field) => field.value);
    if (items.length > 0 && (isOn ? items.every(hasChanged) : items.some(hasChanged))) {
      turn(other.querySelector(`button[name=${submitter.name}]`), isOn);
    }
  }

  if (submitter.name === "read") {
    [...document.querySelectorAll("[data-item]")].filter((link) => hasChanged(link.dataset.item))
      .forEach((link) => link.toggleAttribute("data-read", isOn));
  }
});

function turn(button, isOn) {
  button?.setAttribute("aria-pressed", isOn);
  button?.setAttribute("value", isOn ? "off" : "on");
}

// <form data-live="id id">: what one types or chooses acts at once: the parts of the page with those ids and the form's
// chips are asked for again, and the address keeps what was chosen. A link that is followed or a form that is sent
// meanwhile wins.
let filtered = new AbortController();
window.Blazor.addEventListener("enhancednavigationstart", () => filtered.abort());
document.addEventListener("submit", () => filtered.abort());
document.addEventListener("input", async ({ target }) => {
  const form = target.closest("form[data-live]");
  if (!form) {
    return;
  }

  filtered.abort();
  filtered = new AbortController();
  const { signal } = filtered;
  await new Promise((resolve) => setTimeout(resolve, target.matches("[type=search]") ? 200 : 0));
  if (signal.aborted) {
    return;
  }

  const chosen = [...new FormData(form)].filter(([name, value]) => value !== "" && name !== "_owner");
  const address = `${form.method === "post" ? location.pathname : form.action}${chosen.length > 0 ? "?" : ""}${new URLSearchParams(chosen)}`;
  const updates = await window.importPageUpdates();
  const answer = await updates?.fetchPage(address, { signal });
  if (answer?.ok && !signal.aborted) {
    const parts = form.dataset.live.split(" ").map((id) => document.getElementById(id));
    [...parts, ...form.querySelectorAll(".chips")].forEach((part) => updates.patch(part, answer.page));
    history.replaceState(history.state, "", address);
  }
});

// The framework would stay at the end of a list after "Next". The new page is read from its first row instead.
const pagers = () => [...document.querySelectorAll(".pager[aria-label=Pages]")];
let turned = -1;
document.addEventListener("click", ({ target }) => { turned = pagers().indexOf(target.closest(".pager")); });
window.Blazor.addEventListener("enhancedload", () => {
  const list = pagers()[turned]?.parentElement;
  turned = -1;
  if (list) {
    list.tabIndex = -1;
    list.focus({ preventScroll: true });
    list.scrollIntoView();
  }
});

// The framework reuses the last page's radio buttons without checking them, so a new page could lose its defaults.
let radiosPath = location.pathname;
window.Blazor.addEventListener("enhancedload", () => {
  if (radiosPath !== location.pathname) {
    radiosPath = location.pathname;
    document.querySelectorAll("[type=radio][checked]").forEach((radio) => { radio.checked = true; });
  }
});

function loadFormScripts() {
  loadTextLimits();
  loadWaiting();
  const hasUnsentDraft = Object.keys(localStorage).some((key) => key.startsWith("draft "));
  if (hasUnsentDraft || document.querySelector("saved-draft, all-saved, [data-ends-draft], .live")) {
    importDrafts();
  }
}

// Any use of a page loads drafts.js, so that it's there before a link or a dialog brings a form.
function importDrafts() {
  if (!window.drafts) {
    loadScript("shared/drafts.js").catch(() => {});
  }
}

// Pages with no request to spare get it on first use.
function loadWaiting(use) {
  const isDeferred = !use && location.pathname.startsWith("/questions/");
  if (!isDeferred && document.querySelector(`saved-draft, form[data-enhance]${use ? ", [method=post]" : ""}`)) {
    loadScript("shared/waiting.js").catch(() => {});
  }

  // In a mock or in Explain, the first key may already be a press.
  if (document.querySelector(use ? "form[method=post]:is([data-enhance], [data-full-load])" : ".solo")) {
    loadScript("shared/forms.js").catch(() => {});
  }
}

function loadTextLimits() {
  if (document.querySelector("[data-max-length], .live")) {
    loadScript("shared/text-limits.js");
  }
}

loadFormScripts();
document.addEventListener("focusin", loadTextLimits);
["pointermove", "pointerdown", "keydown", "input"].forEach((use) => document.addEventListener(use, loadWaiting, true));
["pointerdown", "keydown", "click"].forEach((use) => document.addEventListener(use, importDrafts, true));
window.Blazor.addEventListener("enhancedload", loadFormScripts);

// After a link, the framework shows the next page before its own stylesheets have loaded. It stays blank until they
// have, as it would after a full load, but for three seconds at most.
window.Blazor.addEventListener("enhancedload", async () => {
  const loaded = [...document.styleSheets].map(({ href }) => href);
  const loading = [...document.querySelectorAll("link[rel=stylesheet]")].filter(({ href }) => !loaded.includes(href));
  if (loading.length > 0) {
    const blank = document.querySelector("main").animate({ opacity: [0, 0] }, 3000);
    await Promise.all(loading.map((link) => new Promise((resolve) => { link.onload = link.onerror = resolve; })));
    document.getElementById(location.hash.slice(1))?.scrollIntoView(); // the styles have moved it
    blank.cancel();
  }
});

// .tabs: a bar that is wider than a phone shows the tab of this page. The page itself stays where it is, which
// scrollIntoView would not promise for a bar further down.
function showActiveDoors() {
  document.querySelectorAll(".tabs > [aria-current]").forEach((door) => {
    const bar = door.parentElement;
    const left = door.getBoundingClientRect().left - bar.getBoundingClientRect().left;
    bar.scrollLeft += left - (bar.clientWidth - door.offsetWidth) / 2;
  });
}

showActiveDoors();
window.Blazor.addEventListener("enhancedload", showActiveDoors);

// [data-copy="id"]: copies what stands in that field, or selects it where the browser lets nobody copy.
document.addEventListener("click", async (event) => {
  const button = event.target.closest("[data-copy]");
  if (!button) {
    return;
  }

  const field = document.getElementById(button.dataset.copy);
  const status = button.parentElement.querySelector("[role=status]");
  try {
    await navigator.clipboard.writeText(field.value);
    status.textContent = "Copied.";
  } catch {
    field.select();
    status.textContent = "Selected: copy it with your keyboard.";
  }
});

// <saving-note name="..." heard="3">: says that a choice is being saved until the server has heard of it. One of which it
// never did is named after the reload.
class SavingNote extends HTMLElement {
  static observedAttributes = ["heard"];
  #awaited = 0;
  #left = new AbortController();

  connectedCallback() {
    const form = this.closest("form");
    this.#left = new AbortController(); // the form stays for the next question
    form.addEventListener("change", () => {
      this.#awaited = Math.max(this.#awaited, this.#heard) + 1;
      this.textContent = "Saving…";
      this.dataset.state = "saving";
      sessionStorage.setItem(this.getAttribute("name"), choiceIn(form));
    }, { signal: this.#left.signal });

    // The inputs may come into the page right after this element.
    queueMicrotask(() => {
      const choice = sessionStorage.getItem(this.getAttribute("name"));
      if (choice !== null && choice !== choiceIn(form)) {
        this.textContent = "Your last choice didn't reach us. Please choose again.";
        this.dataset.state = "lost";
      } else if (this.#awaited === 0) {
        sessionStorage.removeItem(this.getAttribute("name")); // it was saved, and only the confirmation was lost
      }
    });
  }

  disconnectedCallback() {
    this.#left.abort();
  }

  attributeChangedCallback() {
    if (this.#awaited > 0 && this.#heard >= this.#awaited) {
      this.textContent = "";
      sessionStorage.removeItem(this.getAttribute("name"));
    }
  }

  get #heard() {
    return Number(this.getAttribute("heard"));
  }
}

function choiceIn(form) {
  return [...form.querySelectorAll("input, select, textarea")]
    .map((field) => isPick(field) ? field.checked : field.value)
    .join();
}

if (!customElements.get("saving-note")) {
  customElements.define("saving-note", SavingNote);
}

// <in-view>: what has just come below it can be seen, on a small screen too.
class InView extends HTMLElement {
  static observedAttributes = ["version"]; // Enhanced navigation reuses the element.

  connectedCallback() {
    requestAnimationFrame(() => this.scrollIntoView({ block: this.getAttribute("block") ?? "nearest" }));
  }

  attributeChangedCallback() {
    this.connectedCallback();
  }
}

if (!customElements.get("in-view")) {
  customElements.define("in-view", InView);
}

// Escape folds the explanation of a term while the pointer or the focus stays; whoever comes back sees it again.
document.addEventListener("keydown", (event) => {
  if (event.key === "Escape") {
    document.querySelectorAll(".term:is(:hover, :focus-within)").forEach((term) => term.setAttribute("data-folded", ""));
  }
});
for (const leaving of ["pointerout", "focusout"]) {
  document.addEventListener(leaving, (event) => event.target.closest?.(".term")?.removeAttribute("data-folded"));
}

// "Ask about this" opens a dialog, whose script loads at the first press.
document.addEventListener("click", ({ target }) => {
  const button = target.closest?.("[data-asks]");
  if (button) {
    const receipt = button.closest("[data-receipt]")?.dataset.receipt ?? "";
    const { material, asks } = button.dataset;
    import("../library/speaking/ask.js").then(({ openAskDialog }) => openAskDialog(material, receipt, asks));
  }
});
