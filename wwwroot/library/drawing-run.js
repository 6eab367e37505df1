// @ts-check
// Opens the correction of a box when it's pressed in a run's picture, or chosen from the list.

/** @param {Element} corrections @param {string} id */
function showBox(corrections, id) {
  /** @type {HTMLSelectElement} */ (corrections.querySelector("[data-picks-box]")).value = id;
  for (const field of corrections.querySelectorAll("[data-kind-of]")) {
    field.toggleAttribute("hidden", field.getAttribute("data-kind-of") !== id);
  }
}

document.addEventListener("click", ({ target }) => {
  const box = target instanceof Element ? target.closest("[data-box]") : null;
  const corrections = box?.closest(".drawing-run")?.querySelector("details");
  if (box && corrections) {
    corrections.open = true;
    showBox(corrections, box.getAttribute("data-box") ?? "");
    /** @type {HTMLElement} */ (corrections.querySelector("[data-kind-of]:not([hidden]) select")).focus();
  }
});

document.addEventListener("change", ({ target }) => {
  if (target instanceof HTMLSelectElement && target.matches("[data-picks-box]")) {
    showBox(/** @type {Element} */ (target.closest("details")), target.value);
  }
});
