// <form data-previews>: while people fill it in, the server says anew who was found and what they get. The parts with
// data-previewed come from its answer. Without this script, the button "Check the list" does the same.
import { fetchPage, patchIfChanged } from "../shared/page-updates.js";

const pauseMs = 400;
let waiting = 0;
let asked = 0;

// Enhanced navigation can reuse the element for the next page's form.
const isShown = (form) => form.isConnected && form.matches("[data-previews]");

function previewSoon(form) {
  asked += 1; // an answer that is on its way is about older words
  clearTimeout(waiting);
  waiting = setTimeout(() => isShown(form) && preview(form, "preview"), pauseMs);
}

async function preview(form, step) {
  clearTimeout(waiting);
  const number = ++asked;
  const body = new FormData(form);
  body.set("step", step);
  const answer = await fetchPage(form.action, { method: "POST", body });
  if (!isShown(form)) {
    return;
  }

  const fresh = answer?.ok && answer.page?.querySelector("form[data-previews]");
  if (!fresh) {
    form.querySelector("#sampled").textContent = "We couldn't update the preview. What you entered is still here.";
  } else if (number === asked) {
    show(form, fresh, body);
  }
}

// What the user has opened stays open, and the field that they're in keeps the focus.
function refresh(part, page) {
  const controls = () => [...part.querySelectorAll("select, input, button, summary")];
  const focused = controls().indexOf(document.activeElement);
  const folds = page.getElementById(part.id)?.querySelectorAll("details") ?? [];
  part.querySelectorAll("details").forEach((fold, index) => fold.open && folds[index]?.setAttribute("open", ""));
  patchIfChanged(part, page);
  controls()[focused]?.focus({ preventScroll: true });
}

function show(form, fresh, sent) {
  for (const part of form.querySelectorAll("[data-previewed]")) {
    refresh(part, fresh.ownerDocument);
  }

  const { people, file, letter, edits } = form.elements;
  if (sent.get("file")?.name || sent.get("sheet") !== sent.get("loadedSheet")) {
    file.value = "";
    people.value = fresh.elements.people.value;
    people.dispatchEvent(new CustomEvent("input", { bubbles: true, detail: "file" })); // for the draft
  }

  // The text follows the other choices until someone has edited it.
  const usual = fresh.elements.letter?.dataset.usual;
  if (letter && letter.value !== usual && (!edits.checked || letter.value === letter.dataset.usual)) {
    letter.value = usual;
    edits.checked && previewSoon(form);
  }

  letter?.setAttribute("data-usual", usual);
}

document.addEventListener("input", ({ target, detail }) => {
  const form = target.closest("form[data-previews]");
  if (form && detail !== "file") {
    previewSoon(form);
  }
});

// Each role belongs to one column.
document.addEventListener("input", ({ target }) => {
  if (target.matches("form[data-previews] [name=roles]")) {
    [...target.form.querySelectorAll("[name=roles]")]
      .filter((other) => other !== target && other.value === target.value)
      .forEach((other) => { other.value = ""; });
  }
}, true);

/** @param {Element} field A field to show, by opening every fold around it. */
function reveal(field) {
  for (let fold = field.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) {
    fold.open = true;
  }
}

// A browser can't show the error of a field that's folded away, and a restored draft mustn't change one unseen. The
// email's text follows the other fields, so only its switch counts as a change.
document.addEventListener("invalid", ({ target }) => target.closest("form[data-previews]") && reveal(target), true);
document.addEventListener("input", ({ target }) => {
  if (target.matches("form[data-previews] :not([data-usual])")) {
    reveal(target);
  }
});

// The closed fold floats over a long list of people. Opened, it returns to its place below them.
document.addEventListener("click", ({ target }) => {
  if (target.matches("form[data-previews] .more-settings:not([open]) > summary")) {
    requestAnimationFrame(() => target.scrollIntoView({ block: "center" }));
  }
});

// Who types in the email wants it sent. This comes first, so that the draft has the switch, too.
document.addEventListener("input", ({ target, isTrusted }) => {
  const edits = isTrusted && target.matches("[data-usual]") && target.form.elements.edits;
  if (edits) {
    edits.checked = true;
    edits.setAttribute("aria-checked", "true");
  }
}, true);

// This captures the event, so that Blazor sees that it was canceled, and doesn't send the form as well.
document.addEventListener("submit", (event) => {
  const { target: form, submitter } = event;
  if (!form.matches("[data-previews]")) {
    return;
  }

  clearTimeout(waiting);
  if (submitter?.name === "step") {
    event.preventDefault();
    preview(form, submitter.value);
  }
}, true);

/** @param {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} field */
function isChanged(field) {
  if (field instanceof HTMLSelectElement) {
    return field.selectedIndex !== Math.max(0, [...field.options].findIndex((option) => option.defaultSelected));
  }

  if (field instanceof HTMLInputElement && field.matches("[type=radio], [type=checkbox]")) {
    return field.checked !== field.defaultChecked;
  }

  return field.value !== field.defaultValue;
}

// A draft may have been put into the form before this script came.
const shown = document.querySelector("form[data-previews]");
const changed = [...shown?.querySelectorAll("textarea, select, input:not([type=hidden])") ?? []].filter(isChanged);
changed.filter((field) => !field.matches("[data-usual]")).forEach(reveal);
if (changed.length > 0) {
  previewSoon(shown);
}
