// Draws a run: a column for each thread, the shared data, and what happens at one step. RunScript.cs describes the data.

function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  Object.entries(attributes).forEach(([key, value]) => value !== undefined && made.setAttribute(key, value));
  made.append(...children);
  return made;
}

const words = (text) => text.split("`").map((part, place, all) =>
  place % 2 === 0 ? part : place === all.length - 1 ? `\`${part}` : element("code", {}, part));

const unseen = (text) => element("span", { class: "unseen" }, text);

const tiles = (fields) => fields.map(({ name, value, changed }) => element("div", {},
  element("dt", {}, name), element("dd", { class: changed ? "lit" : undefined }, value)));

function control(name, label, path) {
  const picture = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  picture.setAttribute("viewBox", "0 0 24 24");
  picture.setAttribute("aria-hidden", "true");
  picture.appendChild(document.createElementNS(picture.namespaceURI, "path")).setAttribute("d", path);
  return element("button", { type: "button", "data-does": name, "aria-label": label, title: label }, picture);
}

export class Stage {
  opened = new Set(); // folds, by their first step

  constructor(run, labels) {
    this.labels = labels;
    this.run = run;
    this.root = element("section", { "aria-label": run.title },
      element("header", {}, element("b", {}, run.title), this.count = element("span")),
      this.fields = element("dl", { class: "fields" }),
      this.threads = element("div", { class: "threads" }),
      this.list = element("ol", { class: "did" }),
      this.peek = element("div", { class: "peek" }),
      this.told = element("p", { class: "told" }),
      this.locals = element("dl", { class: "fields locals", "aria-label": "Arguments and local variables" }),
      element("div", { class: "controls" },
        this.back = control("back", "Step back", "M18 6l-9 6 9 6zM6 6v12"),
        this.play = control("play", labels.labelPlay, ""),
        this.next = control("next", "Next step", "M6 6l9 6-9 6zM18 6v12"),
        this.ticks = element("div", { class: "ticks", "aria-hidden": "true" })));
    this.root.style.setProperty("--columns", Math.max(1, this.#columns.length));
    this.drawList();
  }

  // The steps at which the buttons stop: all that aren't folded away.
  get stops() { return [...this.run.steps.keys()].filter((place) => !this.#isFolded(this.run.steps[place])); }

  drawList() {
    const { steps } = this.run;
    this.list.replaceChildren(...steps.flatMap((step, place) =>
      !this.#isFolded(step) ? [this.#row(step, place)] : step.fold === place ? [this.#fold(place)] : []));
    this.ticks.replaceChildren(...this.stops.map((place) => element("i", { "data-step": place })));
  }

  show(at, { showsLines }) {
    const { steps, length } = this.run;
    const step = steps[at];
    const isLast = at === steps.length - 1;
    this.root.classList.toggle("broken", isLast);
    this.count.textContent = `Step ${step.number} of ${length}`;
    this.fields.replaceChildren(...tiles(step.fields));
    this.locals.replaceChildren(...tiles(step.locals));
    this.threads.replaceChildren(...this.#columns.map((thread) => this.#head(thread, step)));
    // The verdict stands above the run, so the last step doesn't repeat it, and leaves the room to the steps.
    const [told, ...said] = [step.told, ...step.said].filter((sentence) => !isLast || sentence !== this.run.end);
    this.told.replaceChildren(element("b", {}, ...words(told ?? "The check fails here.")),
      element("span", {}, ...words(said.join(" "))));
    this.#showLines(isLast && step.inCheck ? { line: 0 } : step, showsLines);
    this.#showPlace(at);
    this.back.setAttribute("aria-disabled", at === this.stops[0]);
    this.next.setAttribute("aria-disabled", isLast);
  }

  showPlaying(isPlaying, isLast) {
    const label = isPlaying ? this.labels.labelPause : isLast ? this.labels.labelReplay : this.labels.labelPlay;
    this.play.setAttribute("aria-label", this.play.title = label);
    this.play.querySelector("path").setAttribute("d", isPlaying ? "M8 6v12M16 6v12" : "M9 6l9 6-9 6z");
    this.told.setAttribute("aria-live", isPlaying ? "off" : "polite");
  }

  get #columns() {
    return this.run.threads.filter(({ column }) => column > 0).sort((one, other) => one.column - other.column);
  }

  #isFolded({ fold }) { return fold !== null && !this.opened.has(fold); }

  #head(thread, { standings }) {
    const { name, badge, color } = thread;
    return element("p", { "data-color": color },
      element("span", {}, element("b", { class: "who", "aria-hidden": "true" }, badge), name === badge ? unseen(name) : name),
      element("small", {}, ...words(standings[this.run.threads.indexOf(thread)]?.note ?? "")));
  }

  #row(step, place) {
    if (step.isEvent) {
      return this.#item("event", { column: 0 }, element("button", { type: "button", tabindex: -1, "data-step": place },
        element("span", {}, ...words(step.did))));
    }

    const thread = this.run.threads[step.thread];
    const opens = step.isSummary ? { tabindex: 0, "aria-expanded": this.opened.has(place) } : {};
    const depth = this.run.steps[step.fold]?.isSummary ? " detail" : "";
    const kind = place === this.run.steps.length - 1 ? "last" : step.matters ? "" : "quiet";
    const line = step.line > 0 && !step.inCheck && !step.isSummary
      ? [element("small", {}, unseen(", line "), `${step.line}`)] : [];
    const who = thread.column === 0 && !step.inCheck ? `${thread.name}: ` : unseen(`${thread.name}: `);
    return this.#item(kind + depth, thread,
      element("button", { type: "button", tabindex: -1, "data-step": place, ...opens },
        element("span", {}, who, ...words(step.did.replaceAll("`self.", "`"))), ...line));
  }

  #fold(place) {
    const steps = this.run.steps.filter(({ fold }) => fold === place);
    const thread = steps.every((step) => step.thread === steps[0].thread) ? this.run.threads[steps[0].thread] : { column: 0 };
    return this.#item("quiet", thread, element(
      "button", { type: "button", "data-step": place, "aria-expanded": "false" }, `${steps.length} steps`));
  }

  // A step has its row to itself, so a long one reaches into the columns beside its own.
  #item(kind, { column, color }, button) {
    const count = this.#columns.length;
    Object.assign(button.style, {
      gridColumn: column || "1 / -1",
      justifySelf: column <= 1 ? "start" : column === count ? "end" : "center",
      maxWidth: column === 0 || count === 1 ? "100%" : count === 2 ? "150%" : "180%",
    });
    return element("li", { class: kind, "data-color": color }, button);
  }

  #showPlace(at) {
    const hasFocus = this.list.matches(":focus-within");
    for (const one of this.root.querySelectorAll("[data-step]")) {
      const isNow = Number(one.dataset.step) === at;
      one.classList.toggle("later", one.dataset.step > at);
      isNow ? one.setAttribute("aria-current", "step") : one.removeAttribute("aria-current");
      one.matches("button:not([aria-expanded])") && one.setAttribute("tabindex", isNow ? 0 : -1);
    }

    const now = this.list.querySelector("[aria-current]");
    hasFocus && now.focus({ preventScroll: true });
    this.list.scrollTop = now.offsetTop - this.list.clientHeight * 0.6;
  }

  // The lines around the step, where the code beside the stage doesn't show them.
  #showLines({ line, inCheck }, showsLines) {
    const lines = (inCheck ? this.run.check : this.run.code)?.split("\n") ?? [];
    const shown = [line - 1, line, line + 1].filter((number) => line > 0 && lines[number - 1] !== undefined);
    const indent = Math.min(...shown.map((number) => lines[number - 1].search(/\S/)).filter((width) => width >= 0));
    this.peek.dataset.shown = shown.length === 0 ? "never" : inCheck || showsLines ? "always" : "narrow";
    this.peek.replaceChildren(...shown.map((number) => element("p", { class: number === line ? "now" : undefined },
      element("small", {}, inCheck && number === line ? `Check ${number}` : `${number}`), lines[number - 1].slice(indent))));
  }
}
