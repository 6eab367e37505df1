// The earlier versions of notes, estimates, or drawing, in a dialog. Restoring one makes a version of what it replaces.

import { element } from "../board/element.js";

const words = {
  none: "No earlier versions yet. We keep one every two minutes, after each stage, and before a deletion.",
  kept: "What you have now becomes a version, too.",
  lost: "No connection. Try again in a moment.",
  unsaved: "Your latest changes aren't saved yet, so restoring would lose them. Try again in a moment.",
};

const ask = (address, options) =>
  fetch(address, options).then((answer) => answer.ok ? answer.json() : null).catch(() => null);

const counted = (count, one, many = `${one}s`) => `${count} ${count === 1 ? one : many}`;

function ago(seconds) {
  const [unit, size] = [["day", 86400], ["hour", 3600], ["minute", 60]].find(([, least]) => seconds >= least) ?? [];
  return unit ? `${counted(Math.floor(seconds / size), unit)} ago` : "Just now";
}

// The button has the address of the versions, and stands in the form of their paper.
export async function openVersions(button) {
  if (button.hasAttribute("aria-busy")) {
    return;
  }

  button.setAttribute("aria-busy", "true");
  await window.drafts.save();
  const versions = await ask(button.dataset.versions);
  button.removeAttribute("aria-busy");
  new VersionsDialog(button).open(versions);
}

class VersionsDialog {
  #button;
  #form;
  #dialog;
  #preview = element("div", { class: "preview", role: "group", "aria-label": "Preview" });
  #status = element("p", { class: "aside", role: "status" });
  #chosen = null;

  constructor(button) {
    this.#button = button;
    this.#form = button.form;
  }

  get #isBoard() { return this.#form.dataset.paper === "Board"; }

  // Null where they couldn't be loaded.
  open(versions) {
    const title = this.#button.getAttribute("aria-label");
    const [restore, close] = ["Restore", "Close"].map((name) => element("button", { type: "button" }, name));
    const hasSome = versions?.length > 0;
    this.#status.textContent = hasSome ? words.kept : versions ? words.none : words.lost;
    this.#dialog = element("dialog", { class: "versions", "aria-label": title }, element("h2", {}, title),
      ...hasSome ? [element("div", { class: "choice-of" }, this.#list(versions), this.#preview)] : [],
      element("div", { class: "ends" }, this.#status, close, ...hasSome ? [restore] : []));
    restore.className = "primary";
    restore.addEventListener("click", () => this.#restore(restore));
    close.addEventListener("click", () => this.#dialog.close());
    this.#dialog.addEventListener("close", () => this.#dialog.remove());
    document.body.append(this.#dialog);
    this.#dialog.showModal();
    this.#dialog.querySelector("input")?.click();
  }

  #list(versions) {
    return element("div", { role: "radiogroup", "aria-label": "Versions" }, ...versions.map((version) => {
      const pick = element("input", { type: "radio", name: "version" });
      pick.addEventListener("change", () => this.#choose(version));
      return element("label", {}, pick,
        element("span", {}, ago(version.secondsAgo), " ", element("small", {}, this.#size(version.text))));
    }));
  }

  #size(text) {
    return this.#isBoard ? counted(text.match(/"w":/g)?.length ?? 0, "box", "boxes")
      : counted(text.match(/\S+/g)?.length ?? 0, "word");
  }

  #choose(version) {
    this.#chosen = version;
    this.#preview.replaceChildren(this.#isBoard
      ? element("white-board", { label: "Earlier drawing", readonly: "", value: version.text })
      : element("p", { class: "typed", tabindex: 0 }, version.text));
  }

  async #restore(button) {
    if (button.hasAttribute("aria-busy")) {
      return;
    }

    button.setAttribute("aria-busy", "true");
    const { draft } = this.#form.querySelector("saved-draft");
    const isSafe = await draft.save() || draft.state === "large"; // which will never be saved
    const body = new URLSearchParams({ _owner: this.#form.elements._owner.value, version: this.#chosen.number });
    const restored = isSafe && await ask(this.#button.dataset.versions, { method: "POST", body });
    button.removeAttribute("aria-busy");
    if (!restored) {
      this.#status.textContent = isSafe ? words.lost : words.unsaved;
      return;
    }

    draft.number = restored.number;
    this.#form.elements.text.value = restored.text;
    this.#form.elements.text.dispatchEvent(new Event("input", { bubbles: true }));
    Object.assign(this.#form.querySelector("white-board") ?? {}, { value: restored.text });
    this.#dialog.close();
  }
}
