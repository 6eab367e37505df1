// A run is its plan: settings, seed, and acts. The server turns a plan into stretches, and this keeps those it has got.
export const longestRun = 600000;
export const mostActs = 300;
const mostBranches = 4;

export const readActs = (text) => text.split("_").filter(Boolean).map((word) => {
  const [, at, kind, target] = word.match(/^(\d+)([a-z])(.+)$/);
  return { at: +at, kind, target: target.split("-").sort().join("-") };
});

export const writeActs = (acts) => acts.map(({ at, kind, target }) => at + kind + target).join("_");

export function address({ acts, ...settings }, more = {}) {
  const written = writeActs(acts);
  return new URLSearchParams({ ...settings, ...(written && { acts: written }), ...more }).toString();
}

export async function ask(path, signal) {
  const unreachable = "Can't reach the server. Your run is still here.";
  const response = await fetch(path, { signal, credentials: "omit" }).catch(() => null);
  const answer = await response?.json().catch(() => null);
  if (!response?.ok || !answer) throw new Error(answer?.refusal ?? unreachable);
  return answer;
}

const isInEffect = (acts, kind, undone, target) =>
  acts.findLast((act) => act.target === target && [kind, undone].includes(act.kind))?.kind === kind;

// Everything at one time of a stretch.
export function getMoment(stretch, now, done) {
  const at = Math.max(now, stretch.from);
  const frames = stretch.frames.filter((frame) => frame.at <= at);
  return {
    at,
    members: stretch.members,
    score: frames.at(-1).score,
    nodes: stretch.names.map((name, id) => ({ id, name, ...frames.findLast((frame) => frame.node === id) })),
    links: stretch.links.map((ends) =>
      ({ ends, key: ends.join("-"), isCut: isInEffect(done, "x", "h", ends.join("-")) })),
    flights: stretch.flights.filter(({ sent, end }) => sent <= at && at < end),
    news: stretch.news.filter((news) => news.at <= at),
  };
}

export class Run {
  branches = [];
  names = {}; // those that the author of a page has given the servers
  #stretches = [];
  #asking = null;

  constructor(plan, at, changed) {
    this.changed = changed;
    this.open(plan, at);
  }

  open(plan, at, end = at) {
    Object.assign(this, { plan, now: at, end, broken: null, failure: null, reigns: [], reignsUntil: -1 });
    this.#stretches = [];
    this.#asking?.abort();
    this.#asking = null;
    this.load();
  }

  get stretch() {
    return this.#stretches.findLast(({ from, until }) => from <= this.now && this.now <= until);
  }

  get isBroken() {
    return this.broken !== null && this.now >= this.broken.at;
  }

  get isOver() {
    return this.isBroken || this.now >= longestRun;
  }

  get done() {
    return this.plan.acts.filter(({ at }) => at <= this.now);
  }

  // What the acts so far have left behind, such as a cut: known at once, before the server has answered.
  is(kind, undone, target) {
    return isInEffect(this.done, kind, undone, target);
  }

  seek(at) {
    this.now = Math.max(0, Math.min(at, this.broken?.at ?? longestRun));
    this.end = Math.max(this.end, this.now);
    this.load();
  }

  // An act belongs to its moment. What came after it so far becomes a branch.
  act(kind, target) {
    const [at, done] = [Math.floor(this.now), this.done];
    if (done.length >= mostActs) throw new Error("A run has at most 300 faults and repairs. Go back, or start over.");
    if (done.length < this.plan.acts.length || this.end > at + 500) this.keep();
    const { reigns } = this;
    this.open({ ...this.plan, acts: [...done, { at, kind, target }] }, at);
    this.reigns = reigns;
  }

  keep() {
    const { plan, now, end } = this;
    const others = this.branches.filter((branch) => address(branch.plan) !== address(plan));
    this.branches = [...others, { plan, from: Math.floor(now), end }].slice(-mostBranches);
  }

  // The other future, from where it began. This one takes its place among the branches.
  swap(branch) {
    this.branches = this.branches.filter((one) => one !== branch);
    this.keep();
    this.open(branch.plan, branch.from, branch.end);
  }

  // Asks for what's needed now, or else for what's needed soon.
  async load() {
    const has = (at) => this.#stretches.some(({ from, until }) => from <= at && at <= until);
    const soon = Math.min(Math.ceil(this.now) + 2000, this.broken?.at ?? longestRun);
    if (this.#asking || this.failure || (has(this.now) && has(soon))) return;
    const from = Math.max(0, Math.floor(this.now) - (this.#stretches.length ? 1000 : 0));
    const asking = this.#asking = new AbortController();
    const query = address(this.plan, { from, until: Math.min(from + 8000, longestRun) });
    const answer = await ask(`/sandbox/stretch?${query}`, asking.signal).catch((error) => error);
    if (asking.signal.aborted) return;
    this.#asking = null;
    if (answer instanceof Error) this.failure = answer.message;
    else this.#take(this.#renamed(answer));
    this.changed();
  }

  #renamed(stretch) {
    const own = (_, text) => (typeof text === "string" ? text.replace(/\bS\d\b/g, (one) => this.names[one] ?? one) : text);
    return Object.keys(this.names).length ? JSON.parse(JSON.stringify(stretch), own) : stretch;
  }

  #take(stretch) {
    this.#stretches = [...this.#stretches.slice(-30), stretch];
    this.broken ??= stretch.broken;
    this.end = Math.min(this.end, this.broken?.at ?? longestRun);
    if (stretch.until > this.reignsUntil) [this.reigns, this.reignsUntil] = [stretch.reigns, stretch.until];
    this.seek(this.now);
  }

  // It's null until its stretch has come.
  moment(now = this.now) {
    return this.stretch ? getMoment(this.stretch, now, this.done) : null;
  }
}
