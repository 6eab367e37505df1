// @ts-check
// [data-max-length="4000"]: a field's limit. Unlike maxlength, it never cuts the text. The field says how much too long
// it is, and its form isn't sent until it fits. drafts.js relies on [data-too-long] and the "textlimit" event.

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/** @typedef {EventTarget & { state: string, address: string }} Draft */

const limitedFields = ":is(input, textarea)[data-max-length]";
const maxEventTextLength = 20_000;
const dialogEvents = [
  "keydown", "keyup", "click", "mousedown", "mouseup", "pointerdown", "pointerup", "focusin", "focusout",
];

/** @type {WeakMap<Field, HTMLElement>} */
const messages = new WeakMap();
let messageCount = 0;

/** @param {unknown} target @returns {target is Field} */
function isLimited(target) {
  return target instanceof Element && target.matches(limitedFields);
}

/** A value has one character for each line break, which is how the server counts them too. @param {Field} field */
function getExcess(field) {
  return field.value.length - Number(field.dataset.maxLength);
}

/** @param {Field} field */
function describeExcess(field) {
  const excess = getExcess(field);
  const unit = excess === 1 ? "character" : "characters";
  const limit = Number(field.dataset.maxLength).toLocaleString("en-US");
  return `This is ${excess.toLocaleString("en-US")} ${unit} too long. The limit is ${limit}.`;
}

/** @param {Field} field */
function getMessage(field) {
  let message = messages.get(field);
  if (!message) {
    messageCount++;
    message = Object.assign(document.createElement("span"), { id: `too-long-${messageCount}`, className: "too-long" });
    message.setAttribute("aria-hidden", "true"); // Inside a label, it would become part of the field's name.
    messages.set(field, message);
  }

  return message;
}

/** @param {Field} field @param {boolean} isTooLong */
function mark(field, isTooLong) {
  const message = getMessage(field);
  const descriptions = new Set(field.getAttribute("aria-describedby")?.split(" "));
  if (isTooLong) {
    // These two lay out their text area themselves.
    (field.closest("code-editor, sizing-sheet") ?? field).after(message);
    descriptions.add(message.id);
  } else {
    message.remove();
    descriptions.delete(message.id);
  }

  field.toggleAttribute("data-too-long", isTooLong);
  setOrRemove(field, "aria-describedby", [...descriptions].join(" "));
  const editor = field.closest("code-editor")?.shadowRoot?.querySelector("[role=textbox]");
  for (const element of [field, editor]) {
    setOrRemove(element, "aria-invalid", isTooLong ? "true" : "");
  }
}

/** @param {Element | null | undefined} element @param {string} name @param {string} value */
function setOrRemove(element, name, value) {
  if (value) {
    element?.setAttribute(name, value);
  } else {
    element?.removeAttribute(name);
  }
}

/** Updates what the page says about a field, and returns whether it's too long. @param {Field} field */
function check(field) {
  const isTooLong = getExcess(field) > 0;
  const text = isTooLong ? describeExcess(field) : "";
  if (isTooLong) {
    getMessage(field).textContent = text;
  }

  if (isTooLong === field.hasAttribute("data-too-long")) {
    return isTooLong;
  }

  // A draft can be restored into a hidden field, where no one could shorten it.
  if (field.hidden) {
    field.hidden = false;
    field.readOnly = false;
  }

  mark(field, isTooLong);
  document.getElementById("text-limit-status")?.replaceChildren(text); // once, instead of after every key
  field.dispatchEvent(new Event("textlimit", { bubbles: true }));
  return isTooLong;
}

/** @param {Iterable<Element>} elements */
function listTooLong(elements) {
  return [...elements].filter(isLimited).filter(check);
}

/** Cancels an action that would use text that's too long. @param {Event} event @param {Iterable<Element>} elements */
function refuseIfTooLong(event, elements) {
  const field = listTooLong(elements).find((candidate) => !candidate.matches(":disabled, [hidden] *"));
  if (!field) {
    return;
  }

  event.preventDefault();
  event.stopImmediatePropagation();
  field.closest("details")?.setAttribute("open", "");
  field.focus({ preventScroll: true });
  getMessage(field).scrollIntoView({ block: "center" });
}

/** Some buttons use the text without a form, and leaving a tab removes its fields. @param {Event} event */
function guardButton(event) {
  if (event.target instanceof Element && event.target.closest("[data-awaits-drafts], form [role=tab]")) {
    refuseIfTooLong(event, document.querySelectorAll(limitedFields));
  }
}

/** A message that's too large for a circuit would close it. @param {Event} event */
function keepFromCircuit(event) {
  if (isLimited(event.target) && getExcess(event.target) > 0) {
    event.stopPropagation();
  }
}

/** Blazor sends a field's whole text with each event that a dialog around it handles. @param {Event} event */
function keepFromDialog(event) {
  const { target } = event;
  if (isLimited(target) && target.closest(".mud-dialog") && target.value.length > maxEventTextLength) {
    event.stopPropagation();
  }
}

function checkPage() {
  listTooLong(document.querySelectorAll(limitedFields));
}

/** <long-answers of="address">: keeps an exam from being submitted while an answer is too long to be saved. */
class LongAnswers extends HTMLElement {
  #disconnected = new AbortController();

  connectedCallback() {
    this.#disconnected = new AbortController();
    /** @type {Draft[]} */
    const answers = Reflect.get(window, "drafts").at(this.getAttribute("of"));
    for (const answer of answers) {
      answer.addEventListener("state", () => this.#show(answers), { signal: this.#disconnected.signal });
    }

    queueMicrotask(() => this.#show(answers)); // The button comes into the page after this element.
  }

  disconnectedCallback() {
    this.#disconnected.abort();
  }

  /** @param {Draft[]} answers */
  #show(answers) {
    const tooLong = answers.find(({ state }) => state === "large");
    this.closest("dialog")?.querySelector("[data-awaits-drafts]")?.toggleAttribute("disabled", tooLong !== undefined);
    this.textContent = "";
    if (tooLong) {
      const number = Number(tooLong.address.split("/").at(-1)) + 1;
      this.textContent = `Your answer to question ${number} is too long. Shorten it before you submit.`;
    }
  }
}

customElements.define("long-answers", LongAnswers);

for (const type of ["input", "change", "focusin"]) {
  addEventListener(type, ({ target }) => isLimited(target) && check(target), true);
}

for (const type of dialogEvents) {
  document.documentElement.addEventListener(type, keepFromDialog);
}

// Blazor listens on the document, where input events bubble up and change events are captured on their way down.
document.documentElement.addEventListener("input", keepFromCircuit);
addEventListener("change", keepFromCircuit, true);
addEventListener("submit", (event) => {
  refuseIfTooLong(event, /** @type {HTMLFormElement} */ (event.target).elements);
}, true);
addEventListener("click", guardButton, true);
addEventListener("keydown", (event) => ["Enter", " "].includes(event.key) && guardButton(event), true);
Reflect.get(window, "Blazor").addEventListener("enhancedload", checkPage);
checkPage();
