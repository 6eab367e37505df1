// Steering on the stage. Each node, each message in flight, and a cut that's possible is a button over the picture.
// They only press the links in the list of choices, so pointer, touch, and keyboard all make the same runs.
import { clamp, color, dashed, line, locatePointer, mix, tip, widthOf, write } from "./paint.js";

const holdMs = 450;
const faults = ["crash", "restart"];
const verbs = { deliver: "Deliver it", drop: "Drop it", delay: "Delay it" };

const make = (name, properties, ...children) => {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
};

const turn = ([ax, ay], [bx, by], [cx, cy]) => Math.sign((bx - ax) * (cy - ay) - (by - ay) * (cx - ax));
const crosses = ([a, b], [c, d]) => turn(a, b, c) !== turn(a, b, d) && turn(c, d, a) !== turn(c, d, b);

export class Touch {
  #desk; #stage; #layer; #menu; #choices; #timer;
  #places = new Map();
  #flights = [];
  #slash = null; // the points of a swipe
  #isSpent = false; // a hold or a swipe has acted, so the click that follows means nothing

  constructor(desk) {
    [this.#desk, this.#stage] = [desk, desk.querySelector("scenario-stage")];
    this.#layer = make("div", { className: "touches", role: "group", ariaLabel: "Nodes and messages" });
    this.#stage.querySelector(".touches")?.remove();
    this.#stage.querySelector(".floor").append(this.#layer);
    Object.entries({
      click: (event) => this.#click(event),
      pointerdown: (event) => this.#press(event),
      pointermove: (event) => this.#swipe(event),
      pointerup: () => this.#release(true),
      pointercancel: () => this.#release(false),
      pointerleave: () => this.#release(false),
      contextmenu: (event) => event.target.closest("[data-message]") && event.preventDefault(),
      keydown: ({ key }) => key === "Escape" && this.#close(true),
      focusout: ({ relatedTarget }) => relatedTarget && !this.#menu?.contains(relatedTarget) && this.#close(),
    }).forEach(([name, listener]) => this.#layer.addEventListener(name, listener));
  }

  // The list, as long as it's that of the step on the stage.
  get #list() { return this.#desk.querySelector(`#choices[data-step="${this.#stage.step}"]`); }

  #moves(isMeant) { return [...this.#list?.querySelectorAll("a[data-kind]") ?? []].filter(({ dataset }) => isMeant(dataset)); }

  // Why something can't happen: the model's own reason, or else the scenario's sentence.
  #refusal(kind, node) {
    const all = [...this.#list?.querySelectorAll(`li[data-kind=${kind}]`) ?? []];
    const refused = node === undefined ? all[0] : all.find(({ dataset }) => dataset.node === node);
    return refused?.querySelector("span").textContent ?? this.#desk.dataset.steering ?? "This scenario doesn't have that fault.";
  }

  // Called for each frame of the picture; returns the lines that are drawn on top of it.
  draw(places, view) {
    this.#places = places;
    [...places].forEach(([name, { at, reach }]) => {
      const button = this.#button("node", name);
      this.#put(button, at, reach.map((half) => Math.max(2 * half, 44)));
    });
    if (this.#choices !== this.#list) this.#fill();

    const known = this.#stage.isMoving ? this.#stage.scene.moments[this.#stage.step - 1]?.event ?? -1 : Infinity;
    const taken = [...places.values()].map(({ at, reach }) => ({ at: [at[0], at[1] + 17], size: [2 * reach[0], 2 * reach[1] + 34] }));
    this.#stage.scene.picture.steps?.[this.#stage.step].filter(({ from, text }) => from && text).forEach(({ from, to, text }) => {
      const [start, end] = [from, to].map(([name]) => places.get(name).at); // the picture labels what has just arrived
      taken.push({ at: start.map((along, axis) => mix(along, end[axis], 0.52)), size: [widthOf(text, 13) + 16, 26] });
    });
    const lines = this.#flights.map(({ button, from, to, label, message }) => {
      const words = view.small && this.#flights.length > 2 ? "" : label;
      const size = [Math.max(32, widthOf(words, 13) + 38), 30];
      write(button, words);
      button.hidden = message > known;
      const spot = places.get(from).messageSpots?.[label] ?? this.#free(from, to, size, taken, view);
      this.#put(button, spot);
      const { outbox } = places.get(from);
      const way = outbox ? [outbox, [spot[0], spot[1] + 15 * Math.sign(outbox[1] - spot[1])]] : this.#between(from, to);
      return !button.hidden && (outbox || !this.#isRows) && ["g", { opacity: 0.6 }, line(...way, color.lit, 1.5, dashed), tip(...way, color.lit)];
    });
    const cut = this.#layer.querySelector("[data-link]");
    if (cut) this.#put(cut, [view.w - 70, view.h - 20]);
    return [lines, this.#slash && ["path", { d: `M${this.#slash.join("L")}`, fill: "none", stroke: color.wrong, "stroke-width": 3, "stroke-linecap": "round" }]];
  }

  get #isRows() { return this.#stage.scene.picture.kind === "logs" || [...this.#places.values()].some(({ inbox }) => inbox); }

  // From the edge of one node to the edge of another, and clear of what a node shows below itself.
  #between(from, to) {
    const [one, other] = [from, to].map((name) => this.#places.get(name));
    const point = (share) => one.at.map((start, axis) => mix(start, other.at[axis], share));
    const isAt = ({ at, reach: [rx, ry] }, share) => {
      const [x, y] = point(share).map((along, axis) => along - at[axis]);
      return Math.hypot(x / (rx + 7), y / (ry + 7)) < 1 || (Math.abs(x) < rx && y > 0 && y < ry + 28);
    };
    const shares = Array.from({ length: 46 }, (_, index) => index / 100);
    return [point(shares.find((share) => !isAt(one, share)) ?? 0.45), point(1 - (shares.find((share) => !isAt(other, 1 - share)) ?? 0.45))];
  }

  // A place on a message's way where it covers the least of anything else. Among rows, it waits in its receiver's row.
  #free(from, to, size, taken, { w, h }) {
    const { at: [, row], inbox = [w - 20, row] } = this.#places.get(to);
    const [start, end] = this.#isRows ? [inbox, [w / 2, inbox[1]]] : this.#between(from, to);
    const shares = this.#isRows ? [0, 0.2, 0.4, 0.6, 0.8] : [0.6, 0.45, 0.75, 0.3, 0.88, 0.15];
    const spots = [0, -32, 32].flatMap((aside) => shares.map((share) => [
      clamp(mix(start[0], end[0], share), size[0] / 2 + 4, w - size[0] / 2 - 4), clamp(mix(start[1], end[1], share) + aside, 16, h - 16)]));
    const covered = (at) => taken.reduce((sum, other) => sum + [0, 1].reduce((area, axis) =>
      area * Math.max(0, (size[axis] + other.size[axis]) / 2 + 2 - Math.abs(at[axis] - other.at[axis])), 1), 0);
    const at = spots.reduce((best, spot) => (covered(spot) < covered(best) ? spot : best));
    taken.push({ at, size });
    return at;
  }

  #button(kind, name) {
    const known = [...this.#layer.children].find(({ dataset }) => dataset[kind] === name);
    const button = known ?? this.#layer.appendChild(make("button", { type: "button", ariaLabel: name }));
    button.dataset[kind] = name;
    return button;
  }

  #put(element, [x, y], [width, height] = []) {
    Object.assign(element.style, { left: `${x}px`, top: `${y}px` }, width && { width: `${width}px`, height: `${height}px` });
  }

  #fill() {
    this.#choices = this.#list;
    this.#layer.dataset.step = this.#choices?.dataset.step ?? "";
    this.#close();
    this.#layer.querySelectorAll("[data-message], [data-link]").forEach((old) => old.remove());
    this.#layer.querySelectorAll("[data-node]").forEach((button) => {
      const direct = this.#direct(button.dataset.node);
      button.title = button.ariaLabel = direct ? direct.querySelector("span").textContent : `${button.dataset.node}: what it can do`;
    });
    this.#flights = [...this.#choices?.querySelectorAll("data") ?? []].map(({ value, dataset, textContent }) => {
      const isLate = "late" in dataset;
      const button = this.#button("message", value);
      button.title = button.ariaLabel = `${dataset.label ? `${dataset.label}, ` : ""}${isLate ? "delayed" : "in flight"}: ${textContent}`;
      button.toggleAttribute("data-late", isLate);
      return { label: "", ...dataset, button, message: Number(value), sentence: textContent };
    });
    const [link] = this.#moves(({ kind }) => kind === "cut" || kind === "heal");
    if (link) {
      const words = link.dataset.kind === "cut" ? "Cut the link" : "Heal the link";
      Object.assign(this.#button("link", link.dataset.kind), { textContent: words, ariaLabel: `${words}: ${link.textContent.replace(/^\s*\d?/, "").trim()}` });
    }
  }

  #own(node) { return this.#moves((move) => move.node === node && move.message === undefined); }

  // A tap crashes or restarts a node right away, unless there's more that it can do.
  #direct(node) {
    const own = this.#own(node);
    return own.length === 1 && faults.includes(own[0].dataset.kind) ? own[0] : undefined;
  }

  tap(node) {
    if (!this.#places.has(node) || !this.#list) return;
    const [button, own] = [this.#button("node", node), this.#own(node)];
    const isDown = this.#list.querySelector(`li[data-kind=restart][data-node="${CSS.escape(node)}"]`);
    const why = own.some(({ dataset }) => faults.includes(dataset.kind)) ? null
      : isDown ? `${node} can't restart now. ${this.#refusal("restart", node)}` : `You can't crash ${node} now. ${this.#refusal("crash", node)}`;
    button.focus({ preventScroll: true });
    if (this.#direct(node)) this.#direct(node).click();
    else this.#open(button, node, own.map((link) => [link.querySelector("span").textContent, link]), why);
  }

  #click({ target, detail }) {
    const { node, message, link } = target.closest("button")?.dataset ?? {};
    if ((this.#isSpent && detail > 0) || target.closest(".menu")) return;
    this.#close();
    if (node) this.tap(node);
    if (link) this.#moves(({ kind }) => kind === link)[0].click();
    if (message) this.#offer(this.#flights.find((flight) => flight.message === Number(message)));
  }

  #offer({ button, message, sentence, to }) {
    const moves = this.#moves((move) => move.message === String(message));
    const has = (kind) => moves.some(({ dataset }) => dataset.kind === kind);
    const why = [
      !has("deliver") && `It can't reach ${to} now.`,
      !has("drop") && `You can't drop it. ${this.#refusal("drop")}`,
      has("deliver") && !has("delay") && "There's nothing that could overtake it, so a delay changes nothing.",
    ];
    const isAlone = (link) => moves.filter(({ dataset }) => dataset.kind === link.dataset.kind).length === 1;
    this.#open(button, sentence, moves.map((link) => [isAlone(link) ? verbs[link.dataset.kind] : link.querySelector("span").textContent, link]), why.filter(Boolean).join(" "));
  }

  // What can be done with something, and why the rest can't, right where it is.
  #open(anchor, title, moves, why) {
    this.#close();
    this.#stage.pause();
    const buttons = moves.map(([words, link]) => make("button", { type: "button", onclick: () => { this.#close(true); link.click(); } }, words));
    const menu = make("div", { className: "menu", role: "dialog", ariaLabel: title, tabIndex: -1 }, make("b", {}, title), ...buttons, ...(why ? [make("p", { id: "refusal" }, why)] : []));
    if (why) menu.setAttribute("aria-describedby", "refusal");
    this.#layer.append((this.#menu = Object.assign(menu, { opener: anchor.nodeType && anchor })));
    const [x, y] = anchor.nodeType ? [anchor.offsetLeft, anchor.offsetTop] : anchor;
    const gap = (anchor.offsetHeight ?? 0) / 2 + 6;
    const { offsetWidth: w, offsetHeight: h } = this.#layer;
    const top = y + gap + menu.offsetHeight < h + 48 ? y + gap : Math.max(-120, y - gap - menu.offsetHeight);
    this.#put(menu, [clamp(x - menu.offsetWidth / 2, 6, w - menu.offsetWidth - 6), top]);
    (buttons[0] ?? menu).focus({ preventScroll: true });
  }

  #close(returns) {
    const menu = this.#menu;
    this.#menu = undefined;
    if (returns && menu) (menu.opener || this.#stage).focus({ preventScroll: true });
    menu?.remove();
  }

  // Holding a message delays it. A swipe begins where nothing is.
  #press(event) {
    const { message } = event.target.dataset;
    this.#isSpent = false;
    this.#slash = event.target === this.#layer && event.button === 0 ? [locatePointer(this.#layer, event)] : null;
    const [delay] = this.#moves((move) => move.kind === "delay" && move.message === message);
    if (delay) this.#timer = setTimeout(() => { this.#isSpent = true; delay.click(); }, holdMs);
  }

  #swipe(event) {
    if (this.#slash) {
      this.#slash.push(locatePointer(this.#layer, event));
      this.#stage.draw();
    }
  }

  #release(isMeant) {
    const slash = this.#slash;
    clearTimeout(this.#timer);
    this.#slash = null;
    if (slash) this.#stage.draw();
    if (isMeant && slash && Math.hypot(slash[0][0] - slash.at(-1)[0], slash[0][1] - slash.at(-1)[1]) > 24) this.#cut(slash);
  }

  // Where the network can't be cut as a whole, cutting a link loses the message that's on it.
  #cut(slash) {
    const middle = mix(slash[0][0], slash.at(-1)[0], 0.5); // rows are linked along their whole width
    const endOf = ({ at }) => (this.#isRows ? [middle, at[1]] : at);
    const isCrossed = (...ends) => slash.slice(1).some((point, index) => crosses([slash[index], point], ends.map((name) => endOf(this.#places.get(name)))));
    const names = [...this.#places.keys()];
    if (!this.#list || !names.some((one) => names.some((other) => one !== other && isCrossed(one, other)))) return;

    const crossed = this.#flights.filter(({ from, to }) => isCrossed(from, to)).map(({ message }) => String(message));
    const [move] = [...this.#moves(({ kind }) => kind === "cut"), ...this.#moves(({ kind, message }) => kind === "drop" && crossed.includes(message))];
    const isIdle = !crossed.length && !this.#list.querySelector("li[data-kind=cut]") && this.#moves(({ kind }) => kind === "drop").length;
    this.#isSpent = true;
    if (move) move.click();
    else this.#open(slash.at(-1), "You can't cut this link now", [], isIdle ? "Here, a cut drops the message on a link, and this one has none." : this.#refusal(crossed.length ? "drop" : "cut"));
  }
}
