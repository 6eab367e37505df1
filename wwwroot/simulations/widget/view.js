// @ts-check
// Writes a widget's state into the elements that the server rendered.

/**
 * @typedef {import("./frames.js").Frame} Frame
 * @typedef {{ outcome: string, first: number, last: number }} Zone Adjacent slider stops with the same outcome.
 */

/** The parts of a scenario's page that describe its widget's settings, and that the server renders. */
export const details = "#notices, #numbers, #events, #embed-link";

const plainNumber = new Intl.NumberFormat("en-US", { maximumFractionDigits: 6 });
const compactNumber = new Intl.NumberFormat("en-US", { notation: "compact", maximumFractionDigits: 6 });

/** @type {(root: Element, selector: string) => HTMLElement} */
export const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));

/** @type {(root: Element, selector: string) => HTMLElement[]} */
export const findAll = (root, selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);

/**
 * @param {string} name
 * @param {(Node | string)[]} children
 */
function create(name, ...children) {
  const element = document.createElement(name);
  element.append(...children);
  return element;
}

/**
 * Makes an element's children match the given nodes, and touches only what differs. The browser then lays out and
 * paints less, and screen readers don't repeat unchanged text.
 * @param {Element} parent
 * @param {Node[]} nodes
 */
function updateChildren(parent, nodes) {
  const unused = [...parent.childNodes];
  const children = nodes.map((node) => {
    const index = unused.findIndex(({ nodeName }) => nodeName === node.nodeName);
    return index < 0 ? node : unused.splice(index, 1)[0];
  });
  unused.forEach((child) => child.remove());
  children.forEach((child, index) => {
    updateNode(child, nodes[index]);
    if (child !== parent.childNodes[index]) {
      parent.insertBefore(child, parent.childNodes[index] ?? null);
    }
  });
}

/**
 * @param {Node} node
 * @param {Node} next
 */
function updateNode(node, next) {
  if (node.isEqualNode(next)) {
    return;
  }

  if (node instanceof HTMLElement && next instanceof HTMLElement) {
    // Elements of one kind differ only in their data attributes, style, and content.
    assignChanged(node.dataset, next.dataset);
    assignChanged(node.style, { cssText: next.style.cssText });
    updateChildren(node, [...next.childNodes]);
  } else {
    node.nodeValue = next.nodeValue;
  }
}

/**
 * Like Object.assign, but skips equal values, because setting one can still cause a layout.
 * @template {object} T
 * @param {T} target
 * @param {Partial<T>} values
 */
export function assignChanged(target, values) {
  for (const [name, value] of Object.entries(values)) {
    if (Reflect.get(target, name) !== value) {
      Reflect.set(target, name, value);
    }
  }
}

/** @param {string} value */
function formatNumber(value) {
  return (Number(value) >= 100000 && value.endsWith("000") ? compactNumber : plainNumber).format(Number(value));
}

/**
 * @param {HTMLElement} root
 * @param {Frame} frame
 */
export function showResult(root, frame) {
  root.dataset.outcome = frame.outcome;
  showSpans(find(root, ".widget-sentence"), frame.sentence);
  showSpans(find(root, ".widget-formula"), frame.formula);
  assignChanged(find(root, ".widget-hint"), { textContent: frame.hint });
  find(root, ".widget-hint").toggleAttribute("data-advice", frame.hasAdvice);
  for (const control of findAll(root, ".widget-control[data-name]")) {
    control.toggleAttribute("data-suggested", control.dataset.name === frame.suggestedSetting);
  }

  const steps = root.querySelector(".widget-steps");
  if (steps) {
    updateChildren(steps, frame.steps.map(createStepLink));
  }

  const figures = root.querySelector(".widget-figures");
  if (figures) {
    updateChildren(
      figures, frame.figures.map(({ label, value }) => create("div", create("dt", label), create("dd", value))));
  }

  const url = root.dataset.url ?? "";
  for (const link of findAll(root, "[data-suffix]")) {
    link.setAttribute("href", `${url}${url.includes("?") ? "&" : "?"}${frame.query}${link.dataset.suffix}`);
  }

  root.querySelector("[data-sandbox]")?.setAttribute("href", frame.sandboxUrl ?? "");
  for (const preset of findAll(root, "[data-preset]")) {
    preset.ariaCurrent = `${frame.query}&`.startsWith(`${preset.dataset.preset}&`) ? "true" : null;
  }
}

/**
 * @param {string} name
 * @param {number} index
 */
function createStepLink(name, index) {
  const link = Object.assign(create("a", ...(name ? [name] : [])), { tabIndex: -1, rel: "nofollow" });
  link.dataset.suffix = `&run=yes&step=${index}`;
  return link;
}

/**
 * @param {HTMLElement} root
 * @param {string[] | undefined} names The main controls. By default, they're those that have a color.
 */
export function showMainControls(root, names) {
  for (const control of findAll(root, ".widget-control[data-name]")) {
    const isMain = names?.includes(control.dataset.name ?? "") ?? "hue" in control.dataset;
    control.toggleAttribute("data-secondary", !isMain);
  }
}

/**
 * @param {HTMLElement} root
 * @param {Frame} frame
 */
export function showChallenges(root, frame) {
  findAll(root, ".widget-challenge").forEach((challenge, index) => {
    const hint = frame.challengeHints[index];
    find(challenge, "[data-change]").hidden = hint !== "";
    challenge.toggleAttribute("data-solved", hint === null);
    find(challenge, "[name=settings]").setAttribute("value", frame.query);
    showSpans(find(challenge, "p"), [{ text: hint ?? `Solved. ${challenge.dataset.lesson}` }]);
  });
}

/**
 * @param {HTMLElement} element
 * @param {import("./frames.js").TextSpan[]} spans
 */
function showSpans(element, spans) {
  updateChildren(element, spans.map(({ text, hue }) => {
    const span = create("span", text);
    span.dataset.hue = String(hue ?? "");
    return span;
  }));
}

/**
 * Marks the challenges that the user has completed, and shows the first of the others.
 * @param {HTMLElement} root
 */
export function showSavedChallenges(root) {
  const saved = document.getElementById("challenge-progress")?.dataset.solved?.split(" ") ?? [];
  const challenges = findAll(root, ".widget-challenge");
  const current = challenges.find(({ dataset }) => !saved.includes(dataset.id ?? "")) ?? challenges[0];
  for (const challenge of challenges) {
    challenge.toggleAttribute("data-saved", saved.includes(challenge.dataset.id ?? ""));
    challenge.toggleAttribute("data-current", challenge === current);
  }
}

/** A slider, a segmented control, or a dropdown. It shows what each of its values would lead to. */
export class Control {
  /** @type {Map<string, string>} The outcome of each value. It's "none" for one that other settings rule out. */
  #outcomes = new Map();
  #isInactive = false;
  /** @type {string | undefined} The settings that the outcomes are for, once every value has one. */
  #sweptQuery;
  /** @type {string | undefined} The value that the track shows, unless the outcomes have changed since. */
  #trackValue;
  #legend;
  #slider;
  #options;

  /**
   * @param {HTMLElement} element
   * @param {Record<string, string>} legend The label of each outcome.
   */
  constructor(element, legend) {
    this.element = element;
    this.name = element.dataset.name ?? "";
    this.#legend = legend;
    this.#slider = /** @type {HTMLInputElement | null} */ (element.querySelector("[type=range]"));
    this.#options = /** @type {(HTMLInputElement | HTMLOptionElement)[]} */ (findAll(element, "label input, option"));
    this.values = this.#slider?.dataset.stops?.split(" ") ?? this.#options.map((option) => option.value);
  }

  /**
   * @param {import("./frames.js").FrameStore} store
   * @param {string} query The settings that each value is applied to.
   * @param {boolean} keepOld Whether the outcomes stay as they are until all of the frames have arrived.
   */
  readOutcomes(store, query, keepOld) {
    const getFrame = (/** @type {string} */ value) => store.get(query, `${this.name}=${value}`);
    if (query === this.#sweptQuery || (keepOld && !this.values.every(getFrame))) {
      return;
    }

    const frames = this.values.map(getFrame);
    this.#sweptQuery = frames.every(Boolean) ? query : undefined;
    this.#trackValue = undefined;
    this.#outcomes.clear();
    this.values.forEach((value, index) => {
      const frame = frames[index];
      if (frame) {
        const outcome = frame.controlOutcomes?.[this.name] ?? frame.outcome;
        this.#outcomes.set(value, new URLSearchParams(frame.query).get(this.name) === value ? outcome : "none");
      }
    });
    const first = describeResult(frames.find(Boolean));
    this.#isInactive = frames.every((frame) => frame ? describeResult(frame) === first : this.#isInactive);
  }

  hideIfInactive() {
    this.element.toggleAttribute("data-no-effect", this.#isInactive);
  }

  /** @param {URLSearchParams} settings */
  show(settings) {
    const value = settings.get(this.name) ?? "";
    if (this.#slider) {
      this.#showSlider(this.#slider, value);
      this.#showNumberField(value, settings.get(this.#slider.dataset.atMost ?? ""));
    } else {
      this.#showOptions(value);
    }
  }

  /** @param {string} value */
  #showOptions(value) {
    const hasEffect = new Set(this.#outcomes.values()).size > 1;
    for (const option of this.#options) {
      const outcome = this.#outcomes.get(option.value) ?? "";
      const label = hasEffect ? this.#legend[outcome] ?? "" : "";
      if (option instanceof HTMLOptionElement) {
        option.dataset.label ??= option.text;
        const text = label && option.value !== value ? `${option.dataset.label} · ${label}` : option.dataset.label;
        assignChanged(option, { text, selected: option.value === value });
      } else {
        const note = /** @type {HTMLElement} */ (option.nextElementSibling);
        assignChanged(note, { textContent: label });
        note.dataset.outcome = outcome;
        option.checked = option.value === value;
      }
    }
  }

  /**
   * @param {string} value
   * @param {string | null} limit The value of the setting that this one can't exceed.
   */
  #showNumberField(value, limit) {
    const field = /** @type {HTMLInputElement} */ (find(this.element, "[type=number]"));
    assignChanged(field, { max: String(Math.min(Number(this.values.at(-1)), Number(limit ?? Infinity))) });
    if (field !== document.activeElement) {
      assignChanged(field, { value });
    }
  }

  /**
   * @param {HTMLInputElement} slider
   * @param {string} value
   */
  #showSlider(slider, value) {
    if (!this.values.includes(value)) {
      this.values = [...this.values, value].sort((left, right) => Number(left) - Number(right));
      this.#sweptQuery = undefined;
    }

    assignChanged(slider, { max: String(this.values.length - 1), value: String(this.values.indexOf(value)) });
    if (value !== this.#trackValue) {
      this.#trackValue = value;
      this.#showTrack(slider, value);
    }
  }

  /**
   * @param {HTMLInputElement} slider
   * @param {string} value
   */
  #showTrack(slider, value) {
    const index = this.values.indexOf(value);
    const text = this.#format(value) + slider.dataset.unit;
    const zones = this.#listZones();
    slider.ariaValueText = [text, this.#legend[this.#outcomes.get(value) ?? ""]].filter(Boolean).join(": ");
    slider.ariaDescription = zones.filter(({ outcome }) => this.#legend[outcome])
      .map(({ outcome, first, last }) => `${this.values[first]} to ${this.values[last]}: ${this.#legend[outcome]}.`)
      .join(" ");
    this.element.style.setProperty("--stops", String(this.values.length));
    updateChildren(find(this.element, ".widget-track"), [
      ...zones.map(createZone), ...this.#createTicks(zones, index, text), createMark("b", index, text),
      createMark("u", index, ""),
    ]);
  }

  /** @param {string} value */
  #format(value) {
    return (value === "0" && this.#slider?.dataset.zero) || formatNumber(value);
  }

  #listZones() {
    /** @type {Zone[]} */
    const zones = [];
    this.values.forEach((value, index) => {
      const outcome = this.#outcomes.get(value) ?? "none";
      const previous = zones.at(-1);
      if (previous?.outcome === outcome) {
        previous.last = index;
      } else {
        zones.push({ outcome, first: index, last: index });
      }
    });
    return zones;
  }

  /**
   * Labels every stop of a short scale. A long one labels its ends and where the outcome changes, if there's room.
   * @param {Zone[]} zones
   * @param {number} handleIndex
   * @param {string} handleText
   */
  #createTicks(zones, handleIndex, handleText) {
    const count = this.values.length;
    const isShort = count <= 8;
    // On a sampled scale, the exact boundary lies between two stops, so a label there would mislead.
    const inner = "sampled" in this.element.dataset ? [] : zones.map(({ first }) => first);
    const wanted = isShort ? [...this.values.keys()] : [0, ...inner, count - 1];
    const placed = [{ index: handleIndex, text: `${handleText}  ` }];
    for (const index of wanted.filter((stop) => this.#outcomes.get(this.values[stop]) !== "none")) {
      const text = this.#format(this.values[index]);
      // A character takes about 3% of the track.
      const fits = placed.every((other) =>
        Math.abs(index - other.index) / count > (isShort ? 0 : 0.03 * (text.length + other.text.length)));
      if (fits) {
        placed.push({ index, text });
      }
    }

    return placed.slice(1).map(({ index, text }) => createMark("span", index, text));
  }
}

/**
 * Leaves out the steps, because a preset has written ones, which any change replaces.
 * @param {Frame | undefined} frame
 */
function describeResult(frame) {
  return JSON.stringify({ ...frame, query: null, taps: null, challengeHints: null, steps: null });
}

/** @param {Zone} zone */
function createZone({ outcome, first, last }) {
  const element = createMark("i", first, "");
  element.dataset.outcome = outcome;
  element.style.setProperty("--length", String(last - first + 1));
  return element;
}

/**
 * @param {string} name
 * @param {number} index The stop that it marks.
 * @param {string} text
 */
function createMark(name, index, text) {
  const element = create(name, text);
  element.style.setProperty("--index", String(index));
  element.style.setProperty("--length", String(text.length));
  return element;
}
