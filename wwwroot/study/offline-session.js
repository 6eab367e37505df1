// @ts-check
// Runs a practice session from the templates of OfflinePracticePage.razor. Each try goes into the queue in offline.js,
// and the server decides its credit. This file has no imports, because the service worker wouldn't save them.

/**
 * @typedef {{ state: string, verdict: string, canRetry?: boolean }} Outcome
 * @typedef {{ selections: string[], outcomes: Outcome[] }} Grade Its outcomes are indexed by try.
 * @typedef {{ only: string, tries: string[], leftOut: string, ruledOut: string }} Tags
 * @typedef {{ hintCount: number, eliminated: string, tags: Tags, grades: Grade[] }} AnswerKey
 * @typedef {{ id: string, parts: string[] }} Try
 * @typedef {{ state: string, canRetry?: boolean, isShown?: boolean }} Result Its state is the first try's.
 * @typedef {{ hints: number, tries: Try[], outcome?: Result }} Progress
 */

const storageKey = "offline-practice";
const unmarked = { state: "answered", verdict: "Not graded until you're online" };

/** @type {(root: ParentNode, selector: string) => HTMLElement[]} */
const findAll = (root, selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
/** @type {(root: ParentNode, selector: string) => HTMLElement} */
const find = (root, selector) => findAll(root, selector)[0];
/** @param {HTMLElement} template */
const clone = (template) => document.importNode(/** @type {HTMLTemplateElement} */ (template).content, true);
/** @param {string} name */
const clonePart = (name) => clone(find(document, `template[data-part=${name}]`));
/** @param {Progress} progress */
const isSettled = ({ outcome }) => outcome !== undefined && !outcome.canRetry;
/** @param {Progress} progress */
const isMissed = ({ outcome }) => outcome?.state === "wrong" || outcome?.state === "part";

// crypto.randomUUID is missing without HTTPS.
const createId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** One question on the screen. Its marks and feedback come from a copy of the finished question. */
class Card {
  /** @param {HTMLElement} screen @param {Progress} progress @param {string | null} owner */
  constructor(screen, progress, owner) {
    this.screen = screen;
    this.form = /** @type {HTMLFormElement} */ (find(screen, "form.question"));
    this.progress = progress;
    this.owner = owner;
    this.key = /** @type {AnswerKey} */ (JSON.parse(this.form.dataset.answerKey ?? ""));
    this.#render();
  }

  /** The selections that were checked. Revealing the answer is stored as a try without any parts. */
  get #selections() {
    return this.progress.tries.map(({ parts }) => parts).filter((parts) => parts.length > 0);
  }

  takeHint() {
    this.progress.hints++;
    this.#render();
  }

  reveal() {
    if (!this.progress.outcome) {
      this.#queueTry([]);
    }

    this.progress.outcome = { state: this.progress.outcome?.state ?? "wrong", isShown: true };
    this.#render();
  }

  check() {
    const parts = new FormData(this.form).getAll("answer").map(String);
    if (parts.length === 0 || parts.includes("")) {
      this.#warn(parts.length === 0 ? "Choose an answer first." : "Complete your answer first.");
      return;
    }

    const { state, canRetry } = this.#grade(parts, this.progress.tries.length);
    this.progress.outcome = { state: this.progress.outcome?.state ?? state, canRetry };
    this.#queueTry(parts);
    this.#render();
  }

  /** @param {string[]} parts @param {number} tryIndex @returns {Outcome} */
  #grade(parts, tryIndex) {
    const grade = this.key.grades.find(({ selections }) => selections.includes(parts.join()));
    return grade?.outcomes[tryIndex] ?? unmarked;
  }

  /** @param {string[]} parts Empty if the answer was revealed. */
  #queueTry(parts) {
    const { id: question, content, seed } = this.form.dataset;
    const { hints, tries } = this.progress;
    const isRevealed = parts.length === 0;
    const certainty = isRevealed ? null : Number(new FormData(this.form).get("certainty")) || null;
    const answer = { question, content, seed, parts, hints, isRevealed, certainty, previousTry: tries.at(-1)?.id };
    const id = createId();
    document.dispatchEvent(new CustomEvent("answered", { detail: { id, owner: this.owner, ...answer } }));
    tries.push({ id, parts });
  }

  #render() {
    const { hints, tries, outcome } = this.progress;
    this.#warn("");
    this.#showHints();
    if (outcome) {
      const finished = clonePart("finished");
      this.#markOptions(findAll(finished, ".option"));
      this.#showPanel(find(finished, ".answer-panel"));
    }

    if (isSettled(this.progress)) {
      this.#finish();
    }

    // question-screen.js scrolls to whatever these say is new, and announces it.
    this.screen.dataset.hints = `${hints}`;
    if (outcome) {
      this.screen.dataset.step = `${tries.length} ${isSettled(this.progress)}`;
    }
  }

  #showHints() {
    const { hints, outcome } = this.progress;
    const shown = isSettled(this.progress) ? 0 : hints;
    findAll(this.form, ".question-hint").forEach((hint) => hint.remove());
    find(this.form, ".question-notes").append(...findAll(clonePart("hints"), ".question-hint").slice(0, shown));

    const eliminated = this.#listInputs().find(({ value }) => value === this.key.eliminated);
    if (eliminated && hints > 0) {
      eliminated.checked = false;
      eliminated.disabled = true;
      markOption(eliminated, "out", this.key.tags.ruledOut);
    }

    const button = this.screen.querySelector("[value=hint]");
    if (hints === this.key.hintCount || (this.key.eliminated && outcome)) {
      button?.remove();
    } else if (hints > 0) {
      button?.replaceChildren(button.getAttribute("data-label-next") ?? "");
    }
  }

  /** @param {HTMLElement[]} finished The options as they look once the answer is revealed. */
  #markOptions(finished) {
    const { tags } = this.key;
    const selections = this.#selections;
    const isDone = isSettled(this.progress);
    this.#listInputs().forEach((input, place) => {
      const { state = "", tab } = finished[place].dataset;
      const tryIndex = selections.findIndex((parts) => parts.includes(input.value));
      if (tryIndex < 0 && !isDone) {
        return;
      }

      if (tryIndex >= 0 && state !== "right") {
        markOption(input, "wrong", selections.length === 1 ? tags.only : tags.tries[tryIndex]);
      } else if (state === "right" && input.type === "checkbox" && tryIndex < 0 && selections.length > 0) {
        markOption(input, state, tags.leftOut);
      } else {
        markOption(input, state, finished[place].querySelector(".option-tag")?.textContent);
      }

      getOption(input).dataset.tab = tab;
    });
  }

  /** @param {HTMLElement} panel It has every option's feedback. */
  #showPanel(panel) {
    const inputs = this.#listInputs();
    const hasOneVerdict = inputs.every(({ type }) => type === "checkbox");
    this.#selections.forEach((parts, tryIndex) => {
      const { state, verdict } = this.#grade(parts, tryIndex);
      const tab = inputs.filter(({ value }) => value === parts[0]).map((input) => getOption(input).dataset.tab);
      for (const heading of findAll(panel, hasOneVerdict ? ".verdict" : `[data-tabs="${tab}"] > .verdict`)) {
        heading.textContent = verdict;
        heading.dataset.state = state;
      }

      for (const input of inputs.filter(({ value }) => parts.includes(value))) {
        for (const label of findAll(panel, `.run-owner[data-tabs="${getOption(input).dataset.tab}"]`)) {
          label.textContent = label.dataset.ifChosen ?? label.textContent;
        }
      }
    });

    if (!isSettled(this.progress)) {
      find(panel, ".answer-more").remove();
    }

    const opening = this.#findOpening();
    if (opening) {
      inputs.forEach((input) => getOption(input).toggleAttribute("data-default", input === opening));
      findAll(panel, `[data-tabs~="${getOption(opening).dataset.tab}"]`)
        .forEach((part) => part.setAttribute("data-default", ""));
    }

    this.screen.querySelector(".answer-panel")?.remove();
    this.form.after(panel);
    if (opening && isSettled(this.progress)) {
      inputs.forEach((input) => Object.assign(input, { checked: false, disabled: false, type: "radio" }));
    }

    if (opening) {
      opening.checked = true;
    }
  }

  /** Finds the option whose feedback opens: the last miss, or else the correct one. */
  #findOpening() {
    const inputs = this.#listInputs();
    const last = this.progress.outcome?.isShown ? [] : this.#selections.at(-1) ?? [];
    const right = inputs.filter((input) => getOption(input).dataset.state === "right");
    return inputs.find((input) => last.includes(input.value) && !right.includes(input))
      ?? right.find(({ value }) => !last.includes(value))
      ?? right.at(0);
  }

  #finish() {
    findAll(this.form, "fieldset:not([data-options])").forEach((fieldset) => fieldset.setAttribute("disabled", ""));
    find(this.form, ".answer").setAttribute("data-revealed", "");
    findAll(this.screen, "[name=help]").forEach((button) => button.remove());
    const main = find(this.screen, ".question-actions .primary");
    find(main, "span").textContent = main.dataset.labelNext ?? "";
    main.removeAttribute("data-checks");
  }

  #listInputs() {
    return /** @type {HTMLInputElement[]} */ (findAll(this.form, ".option input"));
  }

  /** @param {string} text */
  #warn(text) {
    const notice = find(this.form, ".question-notice");
    notice.textContent = text;
    notice.toggleAttribute("data-warning", text !== "");
  }
}

/** @param {HTMLInputElement} input */
const getOption = (input) => /** @type {HTMLElement} */ (input.parentElement);

/** @param {HTMLInputElement} input @param {string} state @param {string | null} [tag] */
function markOption(input, state, tag) {
  const option = getOption(input);
  option.dataset.state = state;
  option.querySelector(".option-tag")?.remove();
  if (tag) {
    option.append(Object.assign(document.createElement("span"), { className: "option-tag", textContent: tag }));
  }
}

/** Asks the questions of the list item in the URL, or else all saved ones. Progress survives a reload. */
class OfflineSession extends HTMLElement {
  /** @type {Record<string, { first: Progress, retry: Progress }>} */
  #saved = {};
  /** @type {{ template: HTMLElement, first: Progress, retry: Progress }[]} */
  #questions = [];
  /** @type {DOMStringMap} */
  #item = {};

  connectedCallback() {
    const key = new URLSearchParams(location.search).get("item");
    this.#item = findAll(this, "[data-list-item]").find(({ dataset }) => dataset.listItem === key)?.dataset ?? {};
    const stored = JSON.parse(localStorage.getItem(storageKey) ?? "{}");
    for (const template of findAll(this, "[data-card]")) {
      const { card = "", version = "" } = template.dataset;
      this.#saved[version] = stored[version] ?? { first: { hints: 0, tries: [] }, retry: { hints: 0, tries: [] } };
      if (!key || this.#item.questions?.split(" ").includes(card)) {
        this.#questions.push({ template, ...this.#saved[version] });
      }
    }

    this.#showNext();
  }

  #listSteps() {
    const missed = this.#item.listItem ? [] : this.#questions.filter(({ first }) => isMissed(first));
    return [
      ...this.#questions.map(({ template, first }, index, { length }) =>
        ({ template, progress: first, counter: `Question ${index + 1} of ${length}` })),
      ...missed.map(({ template, retry }, index, { length }) =>
        ({ template, progress: retry, counter: `Retry ${index + 1} of ${length}` })),
    ];
  }

  #showNext() {
    const steps = this.#listSteps();
    const step = steps.find(({ progress }) => !isSettled(progress));
    if (!step) {
      this.#showEnd();
      return;
    }

    const quiz = find(clonePart("quiz"), ".quiz");
    quiz.append(clone(step.template));
    find(quiz, "[data-counter]").append(step.counter.replace("Question ", ""));
    find(quiz, "[data-position]").append(`${step.counter} · `);
    find(quiz, ".quiz-progress i").style.setProperty("--done", `${100 * (steps.indexOf(step) + 1) / steps.length}%`);
    this.#showScreen(quiz);
    const card = new Card(find(quiz, "question-screen"), step.progress, this.getAttribute("owner") || null);
    card.form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#handle(card, event.submitter?.getAttribute("value"));
    });
  }

  /** @param {Card} card @param {string | null} [action] */
  #handle(card, action) {
    if (isSettled(card.progress)) {
      this.#showNext();
    } else {
      switch (action) {
        case "hint": card.takeHint(); break;
        case "reveal": card.reveal(); break;
        default: card.check();
      }

      localStorage.setItem(storageKey, JSON.stringify(this.#saved));
    }
  }

  #showEnd() {
    const end = clonePart("end");
    if (this.#questions.length === 0) {
      find(end, "h2").textContent = "This needs a connection";
      const name = this.#item.title ? `“${this.#item.title}”` : "this item";
      find(end, "p").textContent = `You can finish ${name} once you're back online.`;
    } else {
      const answers = this.#questions.map(({ first }) => first);
      const counts = {
        "correct": answers.filter(({ outcome }) => outcome?.state === "right").length,
        "missed": answers.filter(isMissed).length,
        "not graded yet": answers.filter(({ outcome }) => outcome?.state === unmarked.state).length,
        "only available online": (this.#item.questions?.split(" ") ?? answers).length - answers.length,
      };
      find(end, "h2").textContent =
        Object.entries(counts).filter(([, count]) => count > 0).map(([label, count]) => `${count} ${label}`).join(", ");
    }

    this.#showScreen(end);
  }

  /** @param {Node} content */
  #showScreen(content) {
    find(this, "[data-screen]").replaceChildren(content);
    find(this, "h2").focus();
    scrollTo(0, 0);
  }
}

if (!customElements.get("offline-session")) {
  customElements.define("offline-session", OfflineSession);
}
