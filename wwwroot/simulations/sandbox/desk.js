// The buttons around the stage: settings, the search, links, branches, and named saves.
import { write } from "../stage/paint.js";
import { address, ask, readActs } from "./run.js";
import { seconds } from "./words.js";

const shelf = "sandbox-runs";
const mostSaves = 20;

export const opening = (plan) => (plan.system === "raft" ? 3000 : 600);
const plural = (count, noun) => `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;

function saves() {
  try {
    return JSON.parse(localStorage.getItem(shelf) ?? "[]").filter((one) => one?.name && one.plan?.acts);
  } catch {
    return [];
  }
}

function chip(text, does, value, label) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: text, value });
  button.className = "small";
  button.dataset.do = does;
  if (label) button.ariaLabel = label;
  return button;
}

export class Desk {
  #lists = "";
  #isSearching = false;

  constructor(stage) {
    this.stage = stage;
    this.name = stage.querySelector(".sb-save input");
    this.name.onkeydown = (event) => {
      if (event.key !== "Enter") return;
      event.preventDefault(); // it would also press Cancel in the question that this may open
      this.save();
    };
  }

  get run() {
    return this.stage.run;
  }

  say(text) {
    write(this.stage.querySelector(".sb-status"), text);
  }

  show() {
    const chosen = { ...this.run.plan, speed: this.stage.speed };
    for (const button of this.stage.querySelectorAll("[data-set]")) {
      button.hidden = (button.dataset.of ?? chosen.system) !== chosen.system;
      button.setAttribute("aria-pressed", button.value === `${chosen[button.dataset.set]}`);
    }
    this.stage.querySelectorAll(".sb-links").forEach((links) => { links.hidden = links.dataset.of !== chosen.system; });
    const lists = JSON.stringify([this.run.branches, saves()]);
    if (lists === this.#lists) return;
    this.#lists = lists;
    const title = ({ system }) => this.stage.querySelector(`[data-set=system][value=${system}]`).textContent.trim();
    this.#fill("branches", this.run.branches.map(({ plan, from }, place) =>
      chip(`${title(plan)} at ${seconds(from)}, ${plural(plan.acts.length, "act")}`, "branch", place)));
    this.#fill("saves", saves().map(({ name }) => {
      const pair = Object.assign(document.createElement("span"), { className: "sb-saved" });
      pair.append(chip(name, "load", name), chip("✕", "forget", name, `Delete ${name}`));
      return pair;
    }));
  }

  #fill(name, chips) {
    const list = this.stage.querySelector(`[data-list=${name}]`);
    const hadFocus = list.contains(document.activeElement);
    list.replaceChildren(list.firstElementChild, ...chips);
    list.hidden = chips.length === 0;
    if (hadFocus) ([...list.querySelectorAll("button")].at(-1) ?? this.name).focus({ preventScroll: true });
  }

  // Nothing of one's own gets lost: the run that's left becomes a branch.
  #open(plan, at, plays = true) {
    if (this.run.plan.acts.length) this.run.keep();
    this.run.open(plan, at);
    this.stage.play(plays && !this.stage.isCalm);
    this.say("");
  }

  // Another rule gets the same faults, so that the two runs can be compared.
  set(name, value) {
    const { plan } = this.run;
    if (name === "speed") this.stage.speed = +value;
    else if (`${plan[name]}` === value) return;
    else if (name === "rule" && plan.acts.length) {
      this.#open({ ...plan, rule: value }, Math.max(0, plan.acts[0].at - 500));
    } else {
      const next = { ...plan, ...(name === "system" && { rule: "right" }), [name]: value, acts: [] };
      this.#open(next, opening(next));
    }
  }

  fresh() {
    const plan = { ...this.run.plan, seed: 1 + Math.floor(Math.random() * 9999), acts: [] };
    this.#open(plan, 0);
  }

  // One swipe is one step back.
  undo() {
    const { plan, done } = this.run;
    const last = done.at(-1);
    const isOfSwipe = ({ at, kind }) => "xh".includes(kind) && kind === last.kind && at === last.at;
    const kept = Math.min(done.length - 1, done.findLastIndex((act) => !isOfSwipe(act)) + 1);
    if (last) this.#open({ ...plan, acts: done.slice(0, kept) }, last.at, false);
    else this.say("There's nothing to undo yet.");
  }

  branch(place) {
    this.run.swap(this.run.branches[place]);
    this.stage.play(false);
  }

  async link() {
    const link = `${location.origin}/sandbox?${address(this.run.plan, { at: Math.floor(this.run.now) })}`;
    try {
      await navigator.clipboard.writeText(link);
      this.say("Link copied. It opens this run at this moment.");
    } catch {
      this.say(`Copy this link: ${link}`);
    }
  }

  save() {
    const name = this.name.value.trim();
    const others = saves().filter((one) => one.name !== name);
    if (!name || others.length >= mostSaves) {
      this.say(name ? `You have ${mostSaves} saved runs. Delete one first.` : "Give this run a name first.");
      this.name.focus();
    } else if (others.length < saves().length) {
      this.#ask("replace-run", name, () => this.#saveAs(name));
    } else {
      this.#saveAs(name);
    }
  }

  #saveAs(name) {
    const others = saves().filter((one) => one.name !== name);
    if (this.#store([...others, { name, plan: this.run.plan, at: Math.floor(this.run.now) }])) {
      this.name.value = "";
      this.say(`Saved “${name}” in this browser.`);
    }
  }

  #ask(id, name, act) {
    const question = document.getElementById(id);
    write(question.querySelector("[data-name]"), name);
    question.querySelector("[data-confirms]").onclick = () => {
      question.hidePopover(); // the focus goes back first, so that the list can keep it
      act();
    };
    question.showPopover();
  }

  load(name) {
    const saved = saves().find((one) => one.name === name);
    if (saved) this.#open(saved.plan, saved.at, false);
  }

  forget(name) {
    this.#ask("delete-run", name, () => {
      if (this.#store(saves().filter((one) => one.name !== name))) this.say(`Deleted “${name}”.`);
    });
  }

  #store(runs) {
    try {
      localStorage.setItem(shelf, JSON.stringify(runs));
      this.show();
      return true;
    } catch {
      this.say("This browser can't store the run. Copy its link instead.");
      return false;
    }
  }

  async search() {
    if (this.#isSearching) return;
    const settings = () => address({ ...this.run.plan, seed: 0, acts: [] });
    const asked = settings();
    this.#isSearching = true;
    this.say("Trying random faults…");
    const found = await ask(`/sandbox/search?${asked}`).catch((error) => error);
    this.#isSearching = false;
    if (!this.stage.isConnected) return;
    if (asked !== settings()) this.say("");
    else if (found instanceof Error) this.say(found.message);
    else if (found.broken) this.#play(found);
    else this.say(`Every invariant held in ${plural(found.tried, "random run")}. That's evidence, not proof.`);
    this.stage.changed();
  }

  #play({ tried, seed, acts: written, broken }) {
    const acts = readActs(written);
    this.#open({ ...this.run.plan, seed, acts }, Math.max(0, (acts[0]?.at ?? broken.at - 1000) - 500));
    let how = `${plural(acts.length, "action")}, all of them necessary. Another run may need fewer`;
    if (acts.length === 0) {
      how = "no faults at all";
    } else if (acts.length === 1) {
      how = "just one action";
    }

    this.say(`Run ${tried.toLocaleString("en-US")} breaks an invariant at ${seconds(broken.at)}. It takes ${how}.`);
    this.stage.querySelector(".sb-stage").scrollIntoView({ block: "nearest" });
  }
}
