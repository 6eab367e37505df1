// @ts-check
// The candidates table: selects a group, counts the selection, and fills the dialog that asks for a reason.

const defaultTestReason = "Based on the test results.";

/** @type {Map<string, string>} The reasons of canceled dialogs, so that none carries over to another decision. */
const reasons = new Map();
let lastDecision = "";

/**
 * @template {HTMLElement} [T=HTMLInputElement]
 * @param {string} selector
 * @returns {T[]}
 */
function findAll(selector) {
  return /** @type {T[]} */ ([...document.querySelectorAll(`.decision-form ${selector}`)]);
}

/** @param {HTMLInputElement} toggle */
function listMembers(toggle) {
  const group = toggle.dataset.selectsGroup;
  return findAll("[data-undecided]").filter((member) => !group || member.dataset.undecided === group);
}

function listSelected() {
  return findAll("[name=selected]:checked");
}

function showSelection() {
  for (const toggle of findAll("[data-selects-group]")) {
    const members = listMembers(toggle);
    toggle.checked = members.every((member) => member.checked);
    toggle.indeterminate = !toggle.checked && members.some((member) => member.checked);
  }

  findAll(".decision-bar output")[0]?.replaceChildren(`${listSelected().length} selected`);
}

/** @param {HTMLInputElement} toggle */
function selectGroup(toggle) {
  for (const member of listMembers(toggle)) {
    member.checked = toggle.checked;
  }
}

/** @param {Element} round */
function getName(round) {
  return round.closest("tr")?.querySelector(".name-cell b")?.textContent ?? "";
}

/**
 * Copies a round's result and decision for the dialog.
 * @param {Element} round
 * @param {string} label
 */
function copyRound(round, label) {
  const copy = document.createElement("div");
  copy.className = "round";
  const parts = round.querySelectorAll(".round-result, .round-status:has([data-decision])");
  copy.append(...[...parts].map((part) => part.cloneNode(true)));
  if (label) {
    copy.append(Object.assign(document.createElement("span"), { className: "vote", textContent: label }));
  }

  return copy;
}

/**
 * Lists all of one person's rounds, or else the round that's decided for each person.
 * @param {Element[]} rounds
 */
function listLines(rounds) {
  if (rounds.length > 1) {
    return rounds.map((round) => copyRound(round, getName(round)));
  }

  const all = [...rounds[0].closest("tr")?.querySelectorAll("[data-round]") ?? []];
  const others = all.filter((round) => round !== rounds[0]);
  return [copyRound(rounds[0], "This decision"), ...others.map((round) => copyRound(round, ""))];
}

/**
 * @param {HTMLDialogElement} dialog
 * @param {HTMLButtonElement} button A round's own button, or the selection's.
 */
function askForReason(dialog, button) {
  const single = button.dataset.decides ?? "";
  const ids = single ? [single] : listSelected().map((input) => input.value);
  const rounds = ids.map((id) => findAll(`[data-round="${id}"]`)[0]);
  const who = rounds.length > 1 ? `${rounds.length} candidates` : getName(rounds[0]);
  findAll("#decision-heading")[0].textContent = `${button.value} ${who}?`;
  findAll(".decided-rounds")[0].replaceChildren(...listLines(rounds));
  findAll("[name=round]")[0].value = single;
  for (const submit of findAll("[name=decision]")) {
    submit.hidden = submit.value !== button.value;
  }

  const [reason] = findAll("[name=reason]");
  const decision = `${button.value} ${ids}`;
  if (lastDecision) {
    reason.value = reasons.set(lastDecision, reason.value).get(decision) ?? "";
  }

  lastDecision = decision;
  if (["", defaultTestReason].includes(reason.value)) {
    reason.value = rounds.every((round) => round.closest(".test-cell")) ? defaultTestReason : "";
  }

  // A search has changed the URL since the form was rendered.
  reason.form?.setAttribute("action", location.pathname + location.search);
  dialog.showModal();
  reason.focus();
  reason.select();
}

document.addEventListener("click", ({ target }) => {
  const control = target instanceof Element ? target.closest("a, button") : null;

  // A link within the page would leave its menu open.
  /** @type {HTMLElement | null | undefined} */ (control?.closest(".popover-menu"))?.hidePopover();
  const dialog = document.querySelector(".decision-dialog");
  if (!(control instanceof HTMLButtonElement && dialog instanceof HTMLDialogElement)) {
    return;
  }

  if (control.matches("[data-decides]")) {
    askForReason(dialog, control);
  } else if (control.matches("[data-cancels]")) {
    dialog.close();
  } else if (control.matches("[data-clears]")) {
    listSelected()[0].focus();
    listSelected().forEach((input) => input.click());
  }
});

document.addEventListener("change", ({ target }) => {
  if (target instanceof HTMLInputElement && target.matches("[data-selects-group]")) {
    selectGroup(target);
  }

  showSelection();
});

// A search patches the rows in place, so a checked box could end up beside someone else.
document.addEventListener("input", ({ target }) => {
  if (target instanceof Element && target.closest(".candidates-page .filter")) {
    listSelected().forEach((input) => input.click());
  }
});

// A group may have been checked before this script loaded.
findAll("[data-selects-group]:checked").forEach(selectGroup);
showSelection();
