// @ts-check
// What the candidates table and the decision's dialog can't leave to the server.

/** @param {string} url */
export function replaceUrl(url) {
  history.replaceState(history.state, "", url);
}

/** The pager is below the rows, so the next page would open at its end. */
export function scrollToTable() {
  document.getElementById("candidates")?.scrollIntoView();
}

/** @param {string} id The form's ID. @param {Record<string, string>} fields */
export function post(id, fields) {
  const form = /** @type {HTMLFormElement} */ (document.getElementById(id));
  form.action = `${location.pathname}${location.search}#invited`; // The table's filters may have changed the query.
  for (const [name, value] of Object.entries(fields)) {
    form.querySelector(`[name=${name}]`)?.remove();
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }
  form.requestSubmit();
}

/** The button that opened the dialog may be gone, and so may its row. @param {string} round */
export function restoreFocus(round) {
  if (document.activeElement === document.body) {
    const row = document.querySelector(`[data-round="${round}"]`)?.closest("tr");
    const target = row?.querySelector(".name-cell a") ?? document.querySelector(".chip[aria-current]");
    if (target instanceof HTMLElement) {
      target.focus();
    }
  }
}

/** Typing replaces the suggested reason, but not the message. */
export function focusDialog() {
  /** @type {HTMLTextAreaElement | null} */
  const field = document.querySelector(".decision-dialog textarea");
  field?.focus();
  if (field?.name === "reason") {
    field.select();
  }
}

/** @type {((text: string) => Promise<boolean>) | undefined} */
let finishCopy;

// Safari allows copying only during the click, but it accepts a promise of the text.
document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("[data-copies-message]") && "ClipboardItem" in window) {
    /** @type {(blob: Blob) => void} */
    let supply;
    const item = new ClipboardItem({ "text/plain": new Promise((resolve) => { supply = resolve; }) });
    const written = navigator.clipboard.write([item]).then(() => true, () => false);
    finishCopy = (text) => {
      supply(new Blob([text], { type: "text/plain" }));
      return written;
    };
  }
}, true);

/** @param {string} text @returns {Promise<boolean>} Whether the text is on the clipboard. */
export async function copy(text) {
  // A click's promise takes only one text, and would report success for any later one.
  const finish = finishCopy;
  finishCopy = undefined;
  if (await finish?.(text)) {
    return true;
  }

  // A site without HTTPS has only the older way.
  const field = Object.assign(document.createElement("textarea"), { value: text, className: "visually-hidden" });
  document.querySelector(".decision-dialog [data-draft]")?.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  return isCopied;
}

/** @param {string} url */
export function openMail(url) {
  Object.assign(document.createElement("a"), { href: url }).click();
}
