// @ts-check
// Shows a race's markup, and turns drags, taps, and arrow keys into presses of its buttons. Each button names an
// order, which the server has already run.
import { find, findAll } from "./view.js";

/**
 * @typedef {object} Drag
 * @property {string} card
 * @property {number} startY
 * @property {number} startTop
 * @property {number} y
 * @property {{ direction: number, y: number }} lastMove
 * @property {"pressed" | "dragging" | "dropped"} phase
 */

/** @type {Record<string, number | undefined>} */
const directions = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };
const dragStartPx = 5;
const moveThresholdPx = 28;

export class RaceBoard {
  #root;
  #form;
  #select;
  /** @type {Map<string, string>} The markup of each part. */
  #shown = new Map();
  #selectedCard = "";
  #isMoving = false;
  /** Key presses wait for each other, since each one acts on the previous one's frame. */
  #keyPresses = Promise.resolve();
  /** @type {Drag | undefined} */
  #drag;

  /**
   * @param {HTMLElement} root
   * @param {(change: string) => Promise<void>} change Loads and shows a frame.
   * @param {AbortSignal} signal
   */
  constructor(root, change, signal) {
    this.#root = root;
    this.#form = find(root, ".race");
    this.#select = async (/** @type {Element | null | undefined} */ button) => {
      if (button instanceof HTMLButtonElement && !button.disabled) {
        await change(`selected=${button.value}`);
      }
    };
    root.addEventListener("click", (event) => this.#handleClick(event), { signal });
    root.addEventListener("keydown", (event) => this.#handleKey(event), { signal });
    this.#form.addEventListener("pointerdown", (event) => this.#press(event), { signal });
    addEventListener("pointermove", (event) => this.#follow(event), { signal });
    addEventListener("pointerup", () => this.#drop(), { signal });
    addEventListener("pointercancel", () => this.#drop(), { signal });
    this.#decorate();
  }

  /** @param {Record<string, string>} markup See RaceMarkup.cs, which escapes all text. */
  show(markup) {
    const focused = this.#root.querySelector("[data-focus]:focus")?.getAttribute("data-focus");
    const tops = new Map(findAll(this.#form, ".race-card").map((card) => [card.dataset.card, card.offsetTop]));
    this.#replace("board", markup.board);
    this.#replace("confirmation", markup.confirmation);
    this.#showTiles(markup.tiles);
    this.#replace("script", markup.script);
    this.#decorate();
    this.#slide(tops);
    if (focused) {
      // A card that can't move further has lost that button, and the result has no Back button.
      [focused, focused.replace(/-(earlier|later)$/, ""), "next"]
        .map((key) => find(this.#root, `[data-focus="${key}"]:enabled`)).find(Boolean)?.focus();
    }
  }

  /**
   * @param {string} part
   * @param {string} html
   */
  #replace(part, html) {
    if (this.#shown.get(part) !== html) {
      this.#shown.set(part, html);
      find(this.#root, `[data-race=${part}]`).innerHTML = html;
    }
  }

  /**
   * A move changes only which tile is current, so the tiles needn't be laid out again.
   * @param {string} html
   */
  #showTiles(html) {
    const marker = ' aria-current="true"';
    const current = html.split("<button").slice(1).findIndex((tile) => tile.includes(marker));
    this.#replace("tiles", html.replace(marker, ""));
    findAll(this.#root, ".race-tiles button").forEach((tile, index) => {
      tile.ariaCurrent = index === current ? "true" : null;
    });
  }

  #decorate() {
    for (const grip of findAll(this.#form, ".race-grip")) {
      grip.ariaExpanded = String(grip.dataset.focus === this.#selectedCard);
    }

    for (const tile of findAll(this.#root, ".race-tiles button")) {
      tile.tabIndex = tile.ariaCurrent ? 0 : -1;
    }

    const step = find(this.#form, ".race-board").dataset.step ?? findAll(this.#form, ".race-card").length;
    this.#root.dispatchEvent(new CustomEvent("step", { detail: { step } }));
  }

  /** @param {Map<string | undefined, number>} tops Where each card was. */
  #slide(tops) {
    if (document.documentElement.dataset.motion === "reduced" || matchMedia("(prefers-reduced-motion)").matches) {
      return;
    }

    findAll(this.#form, ".race-card")
      .map((card) => ({ card, distance: (tops.get(card.dataset.card) ?? card.offsetTop) - card.offsetTop }))
      .filter(({ card, distance }) => distance !== 0 && card.dataset.card !== this.#drag?.card)
      .forEach(({ card, distance }) => card.animate({ translate: [`0 ${distance}px`, "0 0"] }, 160));
  }

  /** @param {MouseEvent} event */
  #handleClick(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    const button = target.closest("button[name=selected]");
    const card = target.closest(".race-card")?.getAttribute("data-card") ?? "";
    this.#selectedCard = button || card !== this.#selectedCard ? card : "";
    this.#decorate();
    if (button) {
      event.preventDefault();
      this.#select(button);
    } else if (target.matches(".race-script button")) {
      copyStep(target);
    } else if (this.#selectedCard) {
      find(this.#form, `[data-focus="${card}"]`)?.focus({ preventScroll: true });
    }
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const direction = directions[event.key];
    const target = /** @type {Element} */ (event.target).closest(".race-card, .race-tiles");
    if (event.key === "Escape" && this.#selectedCard) {
      find(this.#form, `[data-focus="${this.#selectedCard}"]`)?.focus();
      this.#selectedCard = "";
      this.#decorate();
    } else if (direction && target && !event.altKey && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      const card = target.getAttribute("data-card");
      this.#keyPresses = this.#keyPresses.then(() => (card ? this.#move(card, direction) : this.#moveTile(direction)));
    }
  }

  /**
   * @param {string} card
   * @param {number} direction
   */
  #move(card, direction) {
    return this.#select(find(this.#form, `[data-focus="${card}-${direction < 0 ? "earlier" : "later"}"]`));
  }

  /** @param {number} direction */
  #moveTile(direction) {
    const tiles = findAll(this.#root, ".race-tiles button");
    const next = tiles.at((tiles.findIndex((tile) => tile.ariaCurrent) + direction) % tiles.length);
    next?.focus();
    return this.#select(next);
  }

  /** @param {PointerEvent} event */
  #press({ target, button, pointerType, pageY: y }) {
    const element = /** @type {Element} */ (target);
    const card = /** @type {HTMLElement | null} */ (element.closest(".race-card:has(.race-grip)"));
    const key = card?.dataset.card ?? "";
    const isSwipe = pointerType === "touch" && key !== this.#selectedCard && !element.closest(".race-grip");
    if (card && button === 0 && !isSwipe && !element.closest(".race-moves")) {
      const lastMove = { direction: 0, y };
      this.#drag = { card: key, startY: y, startTop: card.offsetTop, y, lastMove, phase: "pressed" };
    }
  }

  /** @param {PointerEvent} event */
  #follow({ pageY, pointerId }) {
    const drag = this.#drag;
    if (drag?.phase === "dragging" || (drag?.phase === "pressed" && Math.abs(pageY - drag.startY) >= dragStartPx)) {
      this.#form.setPointerCapture(pointerId); // The card itself is replaced at each move.
      drag.phase = "dragging";
      drag.y = pageY;
      this.#catchUp(drag);
    }
  }

  #drop() {
    const drag = this.#drag;
    this.#drag = undefined;
    if (drag?.phase === "dragging") {
      drag.phase = "dropped";
      this.#catchUp(drag);
    }
  }

  /**
   * Moves the dragged card one place at a time until it has reached the pointer.
   * @param {Drag} drag
   */
  async #catchUp(drag) {
    const card = find(this.#form, `[data-card="${drag.card}"]`);
    if (!card) {
      return; // In the new order, its client stops before sending it.
    }

    const offset = drag.startTop + (drag.y - drag.startY) / (card.currentCSSZoom ?? 1) - card.offsetTop;
    card.toggleAttribute("data-dragged", drag.phase === "dragging");
    card.style.translate = drag.phase === "dragging" ? `0 ${offset}px` : "";

    // A card can jump past the pointer. It goes back only if the pointer does.
    const direction = Math.sign(offset);
    const travel = (drag.y - drag.lastMove.y) * direction;
    const isIntended = direction === drag.lastMove.direction || travel > moveThresholdPx;
    if (!this.#isMoving && isIntended && Math.abs(offset) > moveThresholdPx) {
      this.#isMoving = true;
      await this.#move(drag.card, direction);
      this.#isMoving = false;
      if (!card.isConnected) {
        drag.lastMove = { direction, y: drag.y };
        requestAnimationFrame(() => this.#catchUp(drag));
      }
    }
  }
}

/**
 * Without access to the clipboard, it selects the text instead.
 * @param {HTMLElement} button
 */
async function copyStep(button) {
  const code = find(button.closest("li") ?? button, "code");
  try {
    await navigator.clipboard.writeText(`${code.textContent}\n`);
    button.textContent = button.closest("[data-label-copied]")?.getAttribute("data-label-copied") ?? "";
  } catch {
    getSelection()?.selectAllChildren(code);
  }
}
