// @ts-check
// What a solo mock adds to the quiz's screen: the calculator, the whiteboard's saving, and two dialogs.
import { openVersions } from "../room/versions.js";
import { calculate } from "../sizing/calculator.js";
import { listPointed, startSpokenStep } from "./defend.js";

/** @typedef {import("../../shared/clock.js").LiveClock} LiveClock */

/** @type {(selector: string, root?: ParentNode) => HTMLInputElement | null} */
const find = (selector, root = document) => root.querySelector(selector);

/** @type {(selector: string) => HTMLInputElement[]} */
const findAll = (selector) => /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll(selector)]);

/** Shows what an estimate comes to, unless it's a plain number. @param {HTMLInputElement} input */
function showResult(input) {
  const field = /** @type {HTMLElement} */ (input.parentElement);
  const output = find("output", field);
  const text = input.value;
  const fields = { text, unit: field.dataset.unit ?? "", label: find("label", field)?.textContent ?? "" };
  output?.replaceChildren();
  if (!/^\d*(\.\d+)?$/.test(text)) {
    calculate(input, "estimate", fields, (result) => {
      output?.replaceChildren(result && input.value === text ? `= ${result}` : "");
    });
  }
}

/** The board is saved as a hidden field, which a draft that wasn't sent can fill first. */
function showSavedBoard() {
  find(".board-panel white-board")?.setAttribute("value", find(".board-panel > form > [name=text]")?.value ?? "");
}

/** @param {Event} event */
function handleEdit(event) {
  const target = /** @type {HTMLInputElement} */ (event.target);
  const boardField = find(".board-panel > form > [name=text]");
  if (target.matches("estimate-field [name=text]")) {
    showResult(target);
  } else if (target.matches(".solo white-board") && boardField) {
    boardField.value = target.value;
    boardField.dispatchEvent(new Event("input", { bubbles: true }));
  } else if (target === boardField && event.type === "change") {
    showSavedBoard();
  }
}

/** @param {Event} event */
function handleClick(event) {
  const button = /** @type {HTMLElement | null} */ (/** @type {Element} */ (event.target).closest(".solo button"));
  const { opens, closes, versions } = button?.dataset ?? {};
  if (opens) {
    /** @type {HTMLDialogElement} */ (document.getElementById(opens)).showModal();
  } else if (versions) {
    openVersions(button);
  } else if (closes !== undefined) {
    button?.closest("dialog")?.close();
  }
}

/**
 * Enter moves to the next estimate, since checking them all would use up their first tries.
 * @param {KeyboardEvent} event
 */
function handleKey(event) {
  const target = /** @type {HTMLInputElement} */ (event.target);
  if (event.key !== "Enter" || event.isComposing) {
    return;
  }

  const mainButton = find(".solo .question-actions .primary");
  if (target.matches("estimate-field [name=text]")) {
    const fields = findAll("estimate-field [name=text]");
    event.preventDefault();
    (fields[fields.indexOf(target) + 1] ?? mainButton).focus();
  }
}

/** Adds what's outside the step's form: the time, and the boxes that are pointed at. @param {FormDataEvent} event */
function completeForm({ target, formData }) {
  if (/** @type {Element} */ (target).matches(".solo .question")) {
    const clock = /** @type {LiveClock | null} */ (document.querySelector("live-clock[kind=answering]"));
    formData.set("seconds", String(clock?.seconds ?? clock?.getAttribute("seconds") ?? 0));
    listPointed().forEach((id) => formData.append("pointed", id));
  }
}

/** The text for an assistant describes the board, so it follows each saved change. */
async function updateCopyField() {
  const id = find("[data-updates]")?.dataset.updates;
  const response = id ? await fetch(location.href).catch(() => null) : null;
  const page = new DOMParser().parseFromString(await response?.text() ?? "", "text/html");
  const [field, latest] = [document, page].map((root) => (id ? find(`#${id}`, root) : null));
  if (field && latest) {
    field.value = latest.value;
  }
}

/** <step-start> comes with each screen. It runs after the question screen has placed the focus. */
class StepStart extends HTMLElement {
  connectedCallback() {
    setTimeout(() => {
      const news = findAll(".solo [data-announces]");
      findAll("estimate-field [name=text]").forEach(showResult);
      showSavedBoard();
      startSpokenStep();
      if (news.length > 0) {
        find("[data-announcer]")?.replaceChildren(news.map(({ innerText }) => innerText).join(" "));
        news[0].scrollIntoView({ block: "nearest" });
      }

      // On a new question, the focus stays on its heading, so that it's read out and no keyboard covers it.
      if (news.length > 0 || find(".solo .question-notice")) {
        find(".solo [data-takes-focus]")?.focus();
      }
    });
  }

  /** Enhanced navigation keeps the scroll position after a form, which would hide the report's score. */
  disconnectedCallback() {
    setTimeout(() => find(".solo-report") && scrollTo(0, 0));
  }
}

customElements.define("step-start", StepStart);
document.addEventListener("input", handleEdit);
document.addEventListener("change", handleEdit);
document.addEventListener("click", handleClick);
document.addEventListener("keydown", handleKey);
document.addEventListener("draftsaved", updateCopyField);
for (const use of ["pointerdown", "keydown"]) {
  document.addEventListener(use, () => find(".solo .question-notice")?.remove(), true);
}
document.addEventListener("formdata", completeForm, true);
