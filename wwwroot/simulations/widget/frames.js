// @ts-check
// Fetches and caches a widget's frames. The server computes every result, and scripts only display them.

/**
 * @typedef {{ text: string, hue?: number }} TextSpan
 * @typedef {object} Frame See WidgetFrame.cs.
 * @property {string} query
 * @property {string} outcome
 * @property {Record<string, string>} [controlOutcomes]
 * @property {TextSpan[]} sentence
 * @property {TextSpan[]} formula
 * @property {{ label: string, value: string }[]} figures
 * @property {string} hint
 * @property {{ kind: string }} picture
 * @property {Record<string, string>} [race]
 * @property {number} time
 * @property {string[]} taps
 * @property {number} [replayFrom]
 * @property {string} [suggestedSetting]
 * @property {string[]} [mainControls]
 * @property {boolean} hasAdvice
 * @property {string[]} steps
 * @property {(string | null)[]} challengeHints
 */

const maxCachedFrames = 2000;
const maxFramesPerRequest = 200;
const maxUrlLength = 6000;
const timeoutMs = 30000;

/**
 * Applies a change to a query. An empty value removes its parameter, and equal settings give equal strings.
 * @param {string} query
 * @param {string} [change]
 */
export function applyChange(query, change = "") {
  const parameters = new URLSearchParams(query);
  new URLSearchParams(change).forEach((value, name) => value ? parameters.set(name, value) : parameters.delete(name));
  parameters.sort();
  return parameters.toString();
}

export class FrameStore {
  /** @type {Map<string, Frame>} */
  #frames = new Map();
  /** @type {Set<string>} */
  #prefetching = new Set();
  #url;
  #request;

  /**
   * @param {string} pageUrl The URL of the scenario's page or embed.
   * @param {Frame} first
   * @param {string} [body] JSON that the frames depend on, and that's too large for a URL.
   */
  constructor(pageUrl, first, body) {
    this.#request = body ? { method: "POST", headers: { "Content-Type": "application/json" }, body } : {};
    this.#url = new URL(pageUrl, location.href);
    this.#url.pathname += "/frames";
    this.#add(applyChange(first.query), first);
  }

  /**
   * @param {string} query
   * @param {string} [change]
   */
  get(query, change) {
    return this.#frames.get(applyChange(query, change));
  }

  /**
   * Fetches the frames that aren't cached yet.
   * @param {string} query
   * @param {string[]} changes
   * @returns {Promise<boolean>} Whether all of them arrived.
   */
  async load(query, changes) {
    const missing = changes.filter((change) => !this.get(query, change));
    try {
      while (missing.length > 0) {
        missing.splice(0, await this.#loadBatch(query, missing));
      }

      return true;
    } catch {
      return false;
    }
  }

  /**
   * Like load, but skips frames that an earlier call is still waiting for.
   * @param {string} query
   * @param {string[]} changes
   */
  async prefetch(query, changes) {
    const wanted = changes.map((change) => ({ change, key: applyChange(query, change) }))
      .filter(({ key }) => !this.#frames.has(key) && !this.#prefetching.has(key));
    wanted.forEach(({ key }) => this.#prefetching.add(key));
    await this.load(query, wanted.map(({ change }) => change));
    wanted.forEach(({ key }) => this.#prefetching.delete(key));
  }

  /**
   * @param {string} query
   * @param {string[]} changes
   * @returns {Promise<number>} How many of the changes fit into the request.
   */
  async #loadBatch(query, changes) {
    const parameters = new URLSearchParams(this.#url.search);
    parameters.set("settings", query);
    let url = `${this.#url.origin}${this.#url.pathname}?${parameters}`;
    let count = 0;
    do {
      url += `&with=${encodeURIComponent(changes[count++])}`;
    } while (count < Math.min(changes.length, maxFramesPerRequest) && url.length < maxUrlLength);

    const response = await fetch(url, { ...this.#request, signal: AbortSignal.timeout(timeoutMs) });
    if (!response.ok) {
      throw new Error(`Frames failed to load: ${response.status}`);
    }

    /** @type {Frame[]} */
    const frames = await response.json();
    frames.forEach((frame, index) => this.#add(applyChange(query, changes[index]), frame));
    return count;
  }

  /**
   * @param {string} key
   * @param {Frame} frame
   */
  #add(key, frame) {
    this.#frames.set(key, frame).set(applyChange(frame.query), frame);
    for (const oldest of this.#frames.keys()) {
      if (this.#frames.size <= maxCachedFrames) {
        break;
      }

      this.#frames.delete(oldest);
    }
  }
}
