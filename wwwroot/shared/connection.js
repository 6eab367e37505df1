// @ts-check
// Shows that a live page is waiting for the server, and replaces its WebSocket if that has gone silent.
//
// The connection uses SignalR's stateful reconnect. Each side acknowledges messages, and sends the rest again on the
// new socket, so a press arrives exactly once. A server that's only slow still acknowledges, and is left alone.
// The connection's `transport` is undocumented, so check this script when you upgrade .NET.

const busyAfterMs = 250;
const silentAfterMs = 5000;

/** The server pings every 15 seconds, and SignalR gives up on the connection after 30. */
const maxQuietMs = 20000;

/**
 * @typedef {object} Transport
 * @property {(data: unknown) => void} onreceive
 * @property {() => Promise<void>} stop
 */

/**
 * @typedef {object} HubConnection
 * @property {string} state
 * @property {(method: string, ...args: unknown[]) => Promise<void>} send
 * @property {(method: string, handler: (callId: string) => void) => void} on
 * @property {(handler: () => void) => void} onclose
 * @property {{ transport: Transport, features: { reconnect?: boolean } }} connection
 */

const notice = /** @type {HTMLElement} */ (document.getElementById("components-reconnect-modal"));

/** @type {Set<Element>} */
const busyButtons = new Set();

/** The button whose click or form is being handled right now, if any. */
function findPressedButton() {
  const { event } = window;
  if (event instanceof SubmitEvent) {
    return event.submitter;
  }

  return event?.type === "click" && event.target instanceof Element ? event.target.closest("button") : null;
}

class ConnectionMonitor {
  #hub;
  /** @type {Map<unknown, { button: Element | null, timer: number }>} The events that the server hasn't finished. */
  #pending = new Map();
  /** @type {Transport | undefined} */
  #transport;
  #timer = 0;
  #received = 0;
  #awaitsAcknowledgment = false;

  /** @param {HubConnection} hub */
  constructor(hub) {
    this.#hub = hub;
  }

  start() {
    this.#listen();
    const send = this.#hub.send.bind(this.#hub);
    this.#hub.send = (method, ...args) => {
      this.#listen();
      if (method === "BeginInvokeDotNetFromJS" && args[2] === "DispatchEventAsync") {
        this.#begin(args[0]);
      }

      return send(method, ...args);
    };
    this.#hub.on("JS.EndInvokeDotNet", (callId) => this.#end(callId));
    this.#hub.onclose(() => [...this.#pending.keys()].forEach((callId) => this.#end(callId)));

    // A handler that opens a dialog finishes only when that closes. Until then, it's the user's turn.
    document.addEventListener("focusin", ({ target }) => {
      const dialog = target instanceof Element && target.closest("[role=dialog]");
      for (const [callId, { button }] of this.#pending) {
        if (dialog && button && !dialog.contains(button)) {
          this.#end(callId);
        }
      }
    });
  }

  /** @param {unknown} callId */
  #begin(callId) {
    const button = findPressedButton();
    const timer = setTimeout(() => {
      notice.toggleAttribute("data-pending", true);
      if (button) {
        button.setAttribute("aria-busy", "true");
        busyButtons.add(button);
      }
    }, busyAfterMs);
    this.#pending.set(callId, { button, timer });
    if (!this.#awaitsAcknowledgment) {
      this.#awaitsAcknowledgment = true;
      this.#expectMessage(silentAfterMs);
    }
  }

  /** @param {unknown} callId */
  #end(callId) {
    const { button, timer } = this.#pending.get(callId) ?? {};
    this.#pending.delete(callId);
    clearTimeout(timer);
    if (button && busyButtons.delete(button)) {
      button.removeAttribute("aria-busy");
    }

    if (this.#pending.size === 0) {
      notice.removeAttribute("data-pending");
    }
  }

  /** SignalR has no event for acknowledgments and pings. */
  #listen() {
    if (this.#transport || this.#hub.state !== "Connected") {
      return;
    }

    this.#expectMessage(maxQuietMs);
    this.#transport = this.#hub.connection.transport;
    const receive = this.#transport.onreceive;
    this.#transport.onreceive = (data) => {
      this.#received++;
      this.#awaitsAcknowledgment = false;
      this.#expectMessage(maxQuietMs);
      receive(data);
    };
  }

  /** @param {number} withinMs */
  #expectMessage(withinMs) {
    clearTimeout(this.#timer);
    if (this.#hub.state === "Connected" && this.#hub.connection.features.reconnect) {
      this.#timer = setTimeout(() => this.#replaceSocket(withinMs), withinMs);
    }
  }

  /** @param {number} waitedMs */
  async #replaceSocket(waitedMs) {
    // A new socket helps only if the server answers new requests, but still says nothing on this one.
    const received = this.#received;
    const response = await fetch("/healthz/pages", { cache: "no-store" }).catch(() => null);
    if (received !== this.#received || this.#hub.state !== "Connected") {
      return;
    }

    if (response) {
      this.#transport?.stop();
    }

    this.#expectMessage(response ? 2 * waitedMs : silentAfterMs);
  }
}

// The first press is still on its way.
window.addEventListener("click", (event) => {
  if (event.composedPath().some((target) => target instanceof Element && busyButtons.has(target))) {
    event.preventDefault();
    event.stopPropagation();
  }
}, true);

/** @param {HubConnection} hub */
export function monitor(hub) {
  new ConnectionMonitor(hub).start();
}
