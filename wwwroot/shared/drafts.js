// What people type is saved while they type: every form with a <saved-draft> in it (Features/Drafts). Until the server
// has it, this browser keeps it, so a reload, a lost line, and a server that is gone cost nothing.

const pauseMs = 500; // in typing, before it is sent
const waitMostMs = 5000; // for who types without a pause
const slowMs = 2000; // before the page says that it isn't saved yet
const retryMs = 3000;
const answerMostMs = 15000;
const keptMs = 30 * 24 * 3600 * 1000;
const keepaliveMost = 60000; // bytes that a browser still sends for a page that has gone
const prefix = "draft ";

const failures = { 400: "refused", 401: "signedOut", 404: "refused", 413: "large" }; // any other status is retried
const troubles = {
  large: "Not saved: this is too long. Shorten it, or copy it somewhere safe.",
  refused: "Not saved: you can't change this here anymore. This browser keeps your text.",
  signedOut: "Not saved: your sign-in has expired. Reload this page. This browser keeps your text.",
  deleted: "Not saved: this was deleted, or you've lost access to it.",
};

// The numbers of the drafts that this tab had saved when it was reloaded, by address.
const savedKey = "saved drafts";
const isReloaded = performance.getEntriesByType("navigation")[0]?.type === "reload";
const savedBeforeReload = new Map(isReloaded ? JSON.parse(sessionStorage.getItem(savedKey)) : []);
sessionStorage.removeItem(savedKey);

// The fields of one form, as { name: [values] }, on their way to the server. It outlives the elements that show it.
class Draft extends EventTarget {
  static all = new Map();
  fields = null; // null while they are as the page came
  originals = {}; // in a live editor, the value that each of those fields had before it was typed in
  number = 0;
  state = "clean"; // or saving, slow, saved, conflict, large, refused, signedOut, deleted
  other = null; // in a conflict, what the server has
  sent = null; // the digest of a tab's fields from when their form is sent until its response or the next change
  #own = []; // digests of what it has held: a reply may be lost, or another tab may have sent it
  #timer = 0;
  #since = 0;
  #sending = null;
  #isDeleted = false; // what it's about is gone, so the browser must not store it either

  static at(address, storage = localStorage) {
    return Draft.all.get(address) ?? Draft.all.set(address, new Draft(address, storage)).get(address);
  }

  constructor(address, storage) {
    super();
    Object.assign(this, { address, storage });
    const kept = this.#kept;
    if (kept) {
      Object.assign(this, { fields: kept.fields, number: kept.number, owner: kept.owner, state: "saving" });
      this.basis = kept.basis;
      this.originals = kept.originals ?? {};
      this.#own = kept.own;
    }
  }

  get isUnsaved() { return !["clean", "saved"].includes(this.state); }
  get isStored() { return this.#kept !== null; }
  get isOnItsWay() { return ["saving", "slow"].includes(this.state); }

  get #kept() {
    const kept = JSON.parse(this.storage.getItem(prefix + this.address));
    return Date.now() - kept?.at < keptMs ? kept : this.forget();
  }

  change(fields) {
    this.fields = fields;
    this.sent = null;
    this.#own = [...this.#own.slice(-200), digest(fields)];
    this.#keep();
    if (this.state !== "conflict") {
      this.#since ||= performance.now();
      this.#enter(this.state === "slow" ? "slow" : "saving");
      this.#later(Math.min(pauseMs, this.#since + waitMostMs - performance.now()));
    }
  }

  // Ends a conflict with the fields that shall stand.
  resolve(fields) {
    this.number = this.other.number;
    this.state = "saving";
    this.change(fields);
  }

  // Another element has taken over, so the reply to what the last one sent will never come.
  restart() {
    this.fields = { ...this.fields };
    this.state = "saving";
    this.abandon?.({ number: 0 });
    this.#sending?.then(() => this.state === "saving" && this.save()); // it may have been about to end
  }

  // Sets its fields aside until the person chooses, so that what they type next can still be saved.
  hold() {
    const key = `${prefix}${this.address} held`;
    const held = JSON.parse(this.storage.getItem(key));
    const fields = { ...held?.fields, ...this.fields };
    const originals = { ...held?.originals, ...this.originals };
    this.storage.setItem(key, JSON.stringify({ fields, originals, isLive: true, at: Date.now() }));
    this.forget();
    Object.assign(this, { fields: null, state: "clean" });
    document.dispatchEvent(new Event("draftheld"));
  }

  forget() {
    this.storage.removeItem(prefix + this.address);
    return null;
  }

  // Ends once the server has it, or can't take it now; says which.
  async save() {
    clearTimeout(this.#timer);
    await (this.#sending ??= this.#send().finally(() => { this.#sending = null; }));
    return !this.isUnsaved;
  }

  // Ends once there is no use in waiting longer.
  async settle() {
    this.save();
    while (this.isOnItsWay) {
      await new Promise((resolve) => this.addEventListener("state", resolve, { once: true }));
    }
  }

  // Resolves to { number }, with { other } in a conflict; or to the state that a failure leads to.
  async transport(fields) {
    const body = new Blob([JSON.stringify({ fields, number: this.number, owner: this.owner })]);
    const answer = await fetch(this.address, {
      method: "PUT",
      headers: { "Content-Type": "application/json" },
      body,
      keepalive: body.size < keepaliveMost,
      signal: AbortSignal.timeout(answerMostMs),
    });
    if (answer.status === 404 && (await answer.json().catch(() => null))?.isDeleted) {
      return "deleted";
    }

    return answer.ok ? answer.json() : failures[answer.status] ?? "slow";
  }

  async #send() {
    while (this.isOnItsWay) {
      const { fields } = this;
      this.#since = 0;
      const slow = setTimeout(() => this.#enter("slow"), slowMs);
      const reply = await this.transport(fields).catch(() => "slow");
      clearTimeout(slow);
      if (reply === "deleted") {
        this.#isDeleted = true;
        this.forget();
      }

      if (typeof reply === "string") {
        this.#enter(reply);
        this.#later(retryMs);
        return;
      }

      this.#take(reply, fields);
    }
  }

  #take({ number, other, owner }, sent) {
    this.#isDeleted = false;
    this.owner = owner ?? this.owner; // the first save may have created the visitor
    if (other && !this.#own.includes(digest(other))) {
      this.other = { number, fields: other };
      this.#enter("conflict");
      return;
    }

    this.number = number;
    if (other || sent !== this.fields) {
      this.#keep();
      return;
    }

    if (this.storage === localStorage && this.#own.includes(digest(this.#kept?.fields))) {
      this.forget();
    }

    this.#enter("saved");
    this.form?.dispatchEvent(new Event("draftsaved", { bubbles: true }));
  }

  #later(ms) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), ms);
  }

  #enter(state) {
    this.state = state;
    this.dispatchEvent(new Event("state"));
  }

  #keep() {
    if (this.#isDeleted) {
      return;
    }

    const { fields, originals, number, owner, isLive, basis } = this;
    try {
      const kept = { fields, originals, number, owner, isLive, basis, own: this.#own, at: Date.now() };
      this.storage.setItem(prefix + this.address, JSON.stringify(kept));
    } catch {
      // No room: the server gets it in a moment.
    }
  }
}

function digest(fields) {
  const text = JSON.stringify(fields) ?? "";
  let hash = 0;
  for (let place = 0; place < text.length; place++) {
    hash = (Math.imul(hash, 31) + text.charCodeAt(place)) | 0;
  }

  return hash;
}

const isPick = (field) => field.matches("[type=radio], [type=checkbox]");
const isChanged = (field) => field.options
  ? field.selectedIndex !== Math.max(0, [...field.options].findIndex((option) => option.defaultSelected))
  : field.value !== field.defaultValue;

// <saved-draft href="address" number="3">: ties a draft to the form around it. SavedDraft.razor explains its attributes.
class SavedDraft extends HTMLElement {
  static observedAttributes = ["number", "refused"];
  draft = null;
  missing = []; // the restored fields that the form doesn't have
  #left = new AbortController();
  #isFilling = false;
  #heard = () => {};
  #valuesAtFocus = new WeakMap();
  #pendingSave = document.createElement("pending-save");

  get form() { return this.closest("form, [data-draft]"); }
  get #keeper() { return this.getAttribute("keeper"); }
  get #isDraft() { return this.hasAttribute("discardable") && Object.keys(this.draft.fields ?? {}).length > 0; }

  get inputs() {
    const only = this.getAttribute("only")?.split(" ");
    return [...this.form.querySelectorAll(":is(input, select, textarea)[name]")].filter((field) =>
      only ? only.includes(field.name) : !field.matches("[type=hidden], [type=password], [type=file]"));
  }

  // The fields may come into the page right after this element.
  connectedCallback() { queueMicrotask(() => this.isConnected && this.begin()); }
  disconnectedCallback() { this.#left.abort(); }
  attributeChangedCallback(name, before, confirmed) {
    if (name === "refused" && confirmed === null) {
      if (this.draft?.state === "refused") {
        this.draft.change(this.draft.fields); // the refusal is over
      }
    } else if (confirmed === (this.form?.dataset.lastChange ?? confirmed)) {
      this.#heard(name === "refused" ? "refused" : { number: 0 });
    }
  }

  begin() {
    this.#left.abort();
    this.#left = new AbortController();
    const { signal } = this.#left;
    const draft = this.draft = this.#find();
    const { form } = this;
    form.addEventListener("input", (event) => this.#type(event), { signal });
    form.addEventListener("textlimit", () => {
      draft.save(); // It comes before the input event, so this sends the last version that fit.
      this.#show();
    }, { signal });
    form.addEventListener("focusin", ({ target }) => this.#valuesAtFocus.set(target, target.value), { signal });
    form.addEventListener("focusout", () => draft.save(), { signal });
    form.addEventListener("submit", () => {
      draft.sent = this.#keeper === "Tab" ? digest(read(this.inputs)) : null;
    }, { signal });
    draft.addEventListener("state", () => this.#show(), { signal });
    draft.form = form;
    const hasField = (name) => this.inputs.some((field) => field.name === name);
    const keepsText = draft.isUnsaved && form.matches("[data-keeps-text]");
    const typed = keepsText ? Object.keys(draft.fields).filter((name) => name !== "basis") : []; // sets.js adds that
    this.missing = typed.filter((name) => !hasField(name));
    this.querySelector("unsaved-text")?.remove();
    this.#adoptResponse();
    this.#fill(draft.fields);
    form.dispatchEvent(new Event("draftrestored", { bubbles: true }));
    this.querySelector(":scope > button")?.remove();
    this.prepend(...this.#isDraft ? [button("Discard draft", () => this.#discard())] : []);
    this.#show();
    draft.save();

    // The first live rendering replaces the fields.
    const waiting = form.querySelector(".live:disabled");
    const hasNewFields = () => waiting ? !waiting.isConnected : this.missing.some(hasField);
    const changes = new MutationObserver(() => hasNewFields() && this.begin());
    (waiting || this.missing.length > 0) && changes.observe(form, { childList: true, subtree: true });
    signal.addEventListener("abort", () => changes.disconnect());
  }

  // The page has the latest text, unless the browser has one that is unsaved or newer.
  #find() {
    const draft = Draft.at(this.getAttribute("href"), this.#keeper === "Tab" ? sessionStorage : localStorage);
    const [number, owner] = [Number(this.getAttribute("number")), this.getAttribute("owner") || undefined];
    const isOthers = draft.owner !== undefined && draft.owner !== owner;
    if (isOthers || !(draft.isUnsaved || draft.number > number || this.#keeper === "Tab")) {
      Object.assign(draft, { number, fields: JSON.parse(this.getAttribute("saved")), state: "clean" });
    }

    // During a reload, the server can render the page just before it saves the last change.
    if (!draft.isUnsaved && number < savedBeforeReload.get(draft.address)) {
      location.reload();
    }

    savedBeforeReload.delete(draft.address);
    draft.owner = owner;
    draft.isLive = this.#keeper === "Circuit";
    if (this.#keeper !== "Server") {
      draft.transport = draft.isLive ? (fields) => this.#tellCircuit(fields) : async () => ({ number: 0 });
    }

    if (draft.isUnsaved && this.hasAttribute("basis") && draft.basis !== this.getAttribute("basis")) {
      draft.hold();
    }

    if (draft.isLive && draft.isUnsaved) {
      draft.restart();
    }

    return draft;
  }

  // The response to a form can have another text than was sent, such as a file's. What was typed since then wins.
  #adoptResponse() {
    const { draft } = this;
    if (this.hasAttribute("response") && draft.sent !== null && draft.sent !== digest(read(this.inputs))) {
      draft.change(read(this.inputs));
    }

    draft.sent = null;
  }

  #tellCircuit(fields) {
    // The editor would put the old number back into a field that is being emptied.
    const changed = this.inputs.filter(({ name, type, value, validity }) =>
      name in fields && validity.valid && (type !== "number" || value !== ""));
    return new Promise((resolve) => {
      this.#heard = (reply) => resolve(this.missing.length > 0 ? "refused" : reply);
      this.draft.abandon = resolve;
      setTimeout(() => resolve("slow"), retryMs);
      changed.forEach((field) => field.dispatchEvent(new Event("change", { bubbles: true })));
      changed.length === 0 && this.#heard({ number: 0 });
    });
  }

  // A live editor gets only what was typed: others may have changed the rest.
  #type({ target }) {
    const { draft, inputs } = this;
    if (this.#isFilling || !inputs.includes(target)) {
      return;
    }

    const earlier = draft.isLive && draft.isUnsaved ? draft.fields : {};
    draft.basis = this.getAttribute("basis") ?? undefined;
    if (draft.basis && !(target.name in earlier)) {
      draft.originals = { ...draft.isUnsaved && draft.originals, [target.name]: this.#valuesAtFocus.get(target) };
    }

    draft.change({ ...earlier, ...read(draft.isLive ? [target] : inputs) });
  }

  #fill(fields) {
    const taken = {};
    this.#isFilling = true;
    for (const field of this.inputs.filter(({ name }) => fields?.[name])) {
      const values = fields[field.name];
      const place = taken[field.name] = (taken[field.name] ?? -1) + 1;
      const [what, value] = isPick(field) ? ["checked", values.includes(field.value)] : ["value", values[place]];
      if (value !== undefined && field[what] !== value) {
        field[what] = value;
        field.closest("details")?.setAttribute("open", "");
        ["input", "change"].forEach((type) => field.dispatchEvent(new Event(type, { bubbles: true })));
      }
    }

    this.#isFilling = false;
  }

  #show() {
    const { number } = this.draft;
    const isTooLong = this.form.querySelector("[data-too-long]") !== null;
    const state = isTooLong && this.draft.state !== "conflict" ? "large" : this.draft.state;
    const [note, alert] = this.querySelectorAll(":scope > span");
    const isDraft = this.#isDraft;
    const sent = this.querySelector("input");
    sent?.setAttribute("value", sent.value.replace(/^\d+/, number));
    this.dataset.state = state;
    if (this.draft.owner) {
      this.setAttribute("owner", this.draft.owner);
    }

    if (this.#keeper === "Tab") {
      this.toggleAttribute("data-changed", this.inputs.some(isChanged));
      return;
    }

    if (state !== "slow") {
      this.#pendingSave.remove();
    } else if (!this.#pendingSave.isConnected) {
      this.append(this.#pendingSave);
    }

    const [clean, saved] = isDraft ? ["This is your draft.", "Draft saved"] : ["", "Saved"];
    note.textContent = { clean, saving: "Saving…", saved }[state] ?? "";
    if (state === "conflict") {
      this.#ask(alert);
    } else if (this.missing.length > 0) {
      alert.querySelector("unsaved-text") || alert.replaceChildren(document.createElement("unsaved-text"));
    } else if (state === "refused" && this.draft.isLive) {
      alert.replaceChildren(); // the editor says why
    } else if (alert.textContent !== (troubles[state] ?? "")) {
      alert.textContent = state === "large" && !isTooLong && this.form.dataset.full || (troubles[state] ?? "");
    }
  }

  async #discard() {
    this.draft.state === "conflict" ? this.draft.resolve({}) : this.draft.change({});
    await this.draft.settle();
    location.assign(location.pathname + location.search);
  }

  // It was changed in another tab or on another device: what stays is for the person to say.
  #ask(alert) {
    const { draft } = this;
    const other = draft.other.fields;
    const texts = this.inputs.filter((field) => field.matches("textarea") && other[field.name]?.[0]);
    const resolve = (fields) => {
      this.#fill(fields);
      draft.resolve(fields);
    };
    const both = () => {
      const fields = Object.assign({}, draft.fields, ...texts.map(({ name, value }) =>
        ({ [name]: [value.includes(other[name][0]) ? value : `${other[name][0]}\n\n${value}`] })));
      const changed = this.inputs.filter((field) => field.checked && !field.defaultChecked).map(({ name }) => name);
      for (const { name, type, value } of this.inputs.filter((field) => other[field.name]?.includes(field.value))) {
        if (type === "checkbox") {
          fields[name] = [...new Set([...fields[name] ?? [], value])];
        } else if (type === "radio" && !changed.includes(name)) {
          fields[name] = [value];
        }
      }
      resolve(fields);
    };
    const theirs = () => {
      resolve(other);
      return Object.keys(other).length === 0 && this.#discard(); // it was sent there
    };
    alert.replaceChildren(
      "You also changed this somewhere else.",
      document.createElement("br"),
      ...texts.length > 0 ? [button("Keep both", both)] : [],
      button("Keep this one", () => resolve(draft.fields)),
      button("Load the other one", theirs));
  }
}

function read(inputs) {
  const fields = Object.fromEntries(inputs.map(({ name }) => [name, []]));
  inputs.filter((field) => !isPick(field) || field.checked)
    .forEach(({ name, value }) => fields[name].push(value.toWellFormed?.() ?? value));
  return fields;
}

function button(words, pressed) {
  return Object.assign(
    document.createElement("button"), { type: "button", className: "small", textContent: words, onclick: pressed });
}

const shown = () => [...document.querySelectorAll("saved-draft")].filter(({ draft }) => draft);
const draftsAt = (start) => [...Draft.all.values()].filter(({ address }) => address.startsWith(start));
const save = async (drafts) => (await Promise.all(drafts.map((draft) => draft.save()))).every(Boolean);
const saveAll = () => save(draftsAt(""));

// For pages that act on what was typed: save and lock resolve to whether all of it is saved.
window.drafts = {
  at: draftsAt,
  listStored: (start) =>
    Object.keys(localStorage).filter((key) => key.startsWith(prefix + start)).map((key) => key.slice(prefix.length)),
  save: () => save(shown().map(({ draft }) => draft)),
  lock(address = "") {
    for (const field of shown().flatMap((element) => element.inputs).filter(({ readOnly }) => !readOnly)) {
      field.readOnly = true;
      document.addEventListener("timeadded", () => { field.readOnly = false; }, { once: true });
    }

    return save(draftsAt(address));
  },
};

// <all-saved of="address" session="id">: says whether a typed or chosen answer is left in this browser.
class AllSaved extends HTMLElement {
  async connectedCallback() {
    const typed = draftsAt(this.getAttribute("of"));
    if (typed.some((draft) => draft.isOnItsWay)) {
      this.textContent = "We're still sending your latest changes. Keep this page open.";
      await Promise.all(typed.map((draft) => draft.settle()));
    }

    // <saving-note> keeps a choice under its session until the server confirms it.
    const hasChoice = Object.keys(sessionStorage).some((key) => key.startsWith(`${this.getAttribute("session")}/`));
    if (typed.length > 0 && typed.every((draft) => draft.state === "saved" && !draft.isStored)) {
      location.reload(); // only the server knows whether the text was in time
    } else if (typed.some((draft) => draft.state === "large")) {
      this.textContent = "Your last change was too long, so it wasn't saved. The last version that fit counts.";
    } else if (hasChoice || typed.some((draft) => draft.isUnsaved)) {
      this.textContent = "Your last change wasn't confirmed before the end, so it may not count. Let the team know.";
    } else {
      this.textContent = "You can close this page.";
    }
  }
}

// [data-ends-draft="address"]: a tab's draft ends when a page with this element loads, or when this form is sent.
function endDraft(element) {
  if (element?.dataset.endsDraft) {
    sessionStorage.removeItem(prefix + element.dataset.endsDraft);
    Draft.all.delete(element.dataset.endsDraft);
  }
}

const endPageDraft = () => endDraft(document.querySelector(":not(form)[data-ends-draft]"));
endPageDraft();
window.Blazor.addEventListener("enhancedload", endPageDraft);
document.addEventListener("submit", ({ target }) => endDraft(target));

// What an earlier page couldn't send goes now, wherever it was typed.
for (const key of Object.keys(localStorage).filter((name) => name.startsWith(prefix))) {
  if (!JSON.parse(localStorage.getItem(key)).isLive) {
    Draft.at(key.slice(prefix.length));
  }
}

customElements.define("saved-draft", SavedDraft);
customElements.define("all-saved", AllSaved);
queueMicrotask(saveAll);
window.Blazor.addEventListener("enhancedload", () => shown().forEach((element) => element.begin()));
window.addEventListener("online", saveAll);
window.addEventListener("pagehide", saveAll);
window.addEventListener("pagehide", () => {
  const saved = draftsAt("").filter(({ state }) => state === "saved");
  if (saved.length > 0) {
    sessionStorage.setItem(savedKey, JSON.stringify(saved.map(({ address, number }) => [address, number])));
  }
});
document.addEventListener("visibilitychange", saveAll);
document.addEventListener("timeup", () => window.drafts.lock());

// A button that acts on what was typed waits until that is saved.
document.addEventListener("click", async (event) => {
  const pressed = event.target.closest("button");
  const waits = shown().filter(({ form, draft }) => (draft.isOnItsWay || draft.state === "conflict")
    && draft.storage === localStorage // a draft that only the tab keeps is saved already
    && (pressed?.matches("[data-awaits-drafts]") || (pressed?.type === "submit" && pressed.form === form)));
  if (waits.length === 0 || event.defaultPrevented || pressed.closest("[data-acts]")) {
    return;
  }

  event.preventDefault();
  event.stopPropagation();
  if (!pressed.hasAttribute("aria-busy")) {
    pressed.setAttribute("aria-busy", "true");
    await Promise.all(waits.map(({ draft }) => draft.settle()));
    pressed.removeAttribute("aria-busy");
    const conflict = waits.find(({ draft }) => draft.state === "conflict");
    conflict ? conflict.querySelector("[role=alert] button").focus() : pressed.click();
  }
}, true);
