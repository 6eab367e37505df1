// @ts-check
// "Ask about this": a dialog that gives a finished question to the learner's model, or copies it for their assistant.
import { askModel, listListeners } from "./listeners.js";

/** The dialog is built here, so that no page has to carry it. Everything that varies goes in as text. */
const markup = `
  <h2 id="ask-heading">Ask about this</h2>
  <form>
    <label class="field"><span>Your question</span><input type="text" required /></label>
    <p class="aside" data-goes></p>
    <div class="actions">
      <button class="primary" data-does="ask">Ask</button>
      <button type="button" data-does="copy">Copy for my assistant</button>
      <button type="button" class="quiet" data-does="close">Close</button>
    </div>
  </form>
  <div role="status"><small></small><p class="typed"></p></div>
  <textarea rows="6" readonly aria-label="The text to copy" hidden></textarea>`;

class AskDialog {
  #dialog = document.createElement("dialog");
  #material;
  #receipt;
  #model;

  /**
   * @param {string} material The question, the learner's answer, the run, and the key.
   * @param {string} receipt Tells the server which question the learner has finished.
   * @param {string | null} model
   */
  constructor(material, receipt, model) {
    this.#material = material;
    this.#receipt = receipt;
    this.#model = model;
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLInputElement} */ (this.#dialog.querySelector(selector));
  }

  /** @param {string} question The suggested question. */
  open(question) {
    const dialog = this.#dialog;
    dialog.innerHTML = markup;
    dialog.className = "ask-dialog";
    dialog.setAttribute("aria-labelledby", "ask-heading");
    dialog.addEventListener("close", () => dialog.remove());
    dialog.addEventListener("submit", (event) => {
      event.preventDefault();
      return this.#model ? this.#ask() : this.#copy();
    });
    this.#find("[data-does=copy]").addEventListener("click", () => this.#copy());
    this.#find("[data-does=close]").addEventListener("click", () => dialog.close());
    if (!this.#model) {
      this.#find("[data-does=ask]").replaceChildren(...this.#find("[data-does=copy]").childNodes);
      this.#find("[data-does=copy]").remove();
    }

    this.#find("[data-goes]").textContent =
      `${this.#model ?? "Your assistant"} also gets the question, your answer, and the result.`;
    this.#find("input").value = question;
    document.body.append(dialog);
    dialog.showModal();
    this.#find("input").select();
    if (!this.#model) {
      this.#copy();
    }
  }

  async #ask() {
    const button = this.#find("[data-does=ask]");
    if (button.ariaBusy) {
      return;
    }

    button.ariaBusy = "true";
    this.#show("", `${this.#model} is thinking…`);
    const body = JSON.stringify({ receipt: this.#receipt, question: this.#find("input").value });
    /** @type {{ reply: string } | { problem: string }} */
    const result = await askModel("/speak/why", body);
    button.ariaBusy = null;
    if ("problem" in result) {
      this.#show("", `No reply. ${result.problem}`);
    } else {
      this.#show(`${this.#model}'s opinion`, result.reply);
    }
  }

  async #copy() {
    const field = this.#find("textarea");
    field.value = `${this.#material}\n\n## What I'd like to know\n${this.#find("input").value}`;
    try {
      await navigator.clipboard.writeText(field.value);
      this.#show("", "Copied. Paste it into your AI assistant.");
    } catch {
      field.hidden = false;
      field.select();
      this.#show("", "Selected: copy it with your keyboard.");
    }
  }

  /**
   * @param {string} title
   * @param {string} text
   */
  #show(title, text) {
    this.#find("[role=status] small").textContent = title;
    this.#find("[role=status] p").textContent = text;
  }
}

/**
 * @param {string} material
 * @param {string} receipt
 * @param {string} question
 */
export async function openAskDialog(material, receipt, question) {
  const model = await listListeners().then((listeners) => listeners.model, () => null);
  if (!document.querySelector(".ask-dialog")) {
    new AskDialog(material, receipt, model).open(question);
  }
}
