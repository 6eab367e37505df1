// @ts-check
// The one way in which a page shows that it's waiting for the server: the pressed button looks busy, and then the
// notice in ReconnectDialog.razor says why. A page waits while:
//
// - a submitted form, enhanced or not, has no response,
// - the server hasn't handled an event of a circuit,
// - it contains a <pending-save>, or
// - a script that sends its own request has set aria-busy on a button.
//
// This file has no imports, because the service worker wouldn't save them.

const busyAfterMs = 250;
const messageAfterMs = 2500;
const healthCheckIntervalMs = 2000;
const silentAfterMs = 5000;

/** The server pings every 15 seconds, and SignalR gives up on the connection after 30. */
const maxQuietMs = 20000;

/** A scenario's search has its own status, and takes up to this long. */
const searchMs = 10000;

/** A request on a dead connection can hang for minutes. After this long, another press replaces it. */
const resendAfterMs = 10000;

/**
 * @typedef {object} Wait
 * @property {Message | null} message What the notice says about it, or null while it's too short to mention.
 * @property {Element | null} button Its button, while that's marked as busy.
 * @property {boolean} ignoresPresses
 * @property {number[]} timers
 */

/** @typedef {(typeof messagesByPriority)[number]} Message */
const messagesByPriority = /** @type {const} */ (["saving", "waiting", "failed"]);

const { Blazor, isLeaving, navigation } = /** @type {{
  Blazor: { addEventListener(name: string, listener: () => void): void }, isLeaving(): boolean, navigation?: EventTarget
}} */ (/** @type {unknown} */ (window));
const notice = /** @type {HTMLElement} */ (document.getElementById("components-reconnect-modal"));
const announcement = Object.assign(document.createElement("p"), { className: "visually-hidden", role: "alert" });

/** @type {Set<Wait>} */
const waits = new Set();
let isCheckingHealth = false;
let healthTimer = 0;

/** @param {Message | null} message */
function addWait(message) {
  /** @type {Wait} */
  const wait = { message, button: null, ignoresPresses: true, timers: [] };
  waits.add(wait);
  render();
  return wait;
}

/**
 * Starts a wait that shows nothing if it ends quickly.
 * @param {Element | null} button
 */
function beginWait(button, messageDelayMs = messageAfterMs) {
  const wait = addWait(null);
  wait.timers.push(
    setTimeout(() => {
      wait.button = button;
      button?.setAttribute("aria-busy", "true");
    }, busyAfterMs),
    setTimeout(() => {
      wait.message = "waiting";
      render();
    }, messageDelayMs));
  return wait;
}

/** @param {Wait | undefined} wait */
function endWait(wait) {
  if (wait && waits.delete(wait)) {
    wait.timers.forEach((timer) => clearTimeout(timer));
    wait.button?.removeAttribute("aria-busy");
    render();
  }
}

function render() {
  const message = messagesByPriority.find((candidate) => [...waits].some((wait) => wait.message === candidate));
  notice.toggleAttribute("data-pending", waits.size > 0);
  if (message) {
    notice.dataset.message = message;
    checkHealth();
  } else if (notice.dataset.message) {
    delete notice.dataset.message;
    delete notice.dataset.stopped;
  }
}

/**
 * Resolves to null if the server can't be reached.
 * @param {"live" | "pages"} check
 */
function fetchHealth(check) {
  return fetch(`/healthz/${check}`, { cache: "no-store" }).catch(() => null);
}

/** Nobody should wait for a local app that they have to start. Only such an app's notice has a line for that. */
async function checkHealth() {
  if (isCheckingHealth || !notice.querySelector(".reconnect-stopped")) {
    return;
  }

  isCheckingHealth = true;
  const response = await fetchHealth("live");
  isCheckingHealth = false;
  if (notice.dataset.message) {
    notice.toggleAttribute("data-stopped", response === null && !isLeaving());
    clearTimeout(healthTimer);
    healthTimer = setTimeout(render, healthCheckIntervalMs);
  }
}

/** Keeps the notice in front of a modal dialog, and tells the stylesheet how much room to leave for it. */
function placeNotice() {
  const height = notice.offsetHeight;
  document.documentElement.style.setProperty("--notice-height", `${height}px`);
  announcement.remove();
  if (!notice.isConnected) {
    return;
  }

  notice.togglePopover?.(false);
  if (height > 0) {
    notice.togglePopover?.(true);

    // Screen readers ignore everything outside a modal dialog.
    announcement.textContent = notice.innerText;
    document.querySelector("dialog:modal")?.append(announcement);
  }
}

/** The button whose click or form is being handled right now, if any. */
function findPressedButton() {
  const { event } = window;
  if (event instanceof SubmitEvent) {
    return event.submitter;
  }

  return event?.type === "click" && event.target instanceof Element ? event.target.closest("button") : null;
}

/** @param {Event} event */
function ignoreRepeatedPress(event) {
  const path = event.composedPath();
  if ([...waits].some(({ button, ignoresPresses }) => button && ignoresPresses && path.includes(button))) {
    event.preventDefault();
    event.stopPropagation();
  }
}

function trackForms() {
  /** @type {Wait | undefined} */
  let current;

  /** A link or another form cancels the earlier request. @param {Event | undefined} event */
  function beginRequest(event) {
    endWait(current);
    if (event instanceof SubmitEvent) {
      const isSearch = /** @type {Element} */ (event.target).matches("[data-searches]");
      const wait = beginWait(event.submitter, isSearch ? searchMs + messageAfterMs : messageAfterMs);
      wait.timers.push(setTimeout(() => { wait.ignoresPresses = false; }, resendAfterMs));
      current = wait;
    }
  }

  // Blazor raises this while it handles the submit event.
  Blazor.addEventListener("enhancednavigationstart", () => beginRequest(window.event));

  // Any other form waits until the next page replaces this one. Back can restore this one, and Stop can keep it.
  window.addEventListener("submit", (event) => {
    if (!event.defaultPrevented && /** @type {Element} */ (event.target).matches("[method=post]")) {
      beginRequest(event);
      const wait = current;

      // Not yet, because this form may be about to cancel an earlier navigation.
      wait?.timers.push(setTimeout(() => {
        navigation?.addEventListener("navigateerror", () => endWait(wait), { once: true });
      }, busyAfterMs));
    }
  });
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) {
      endWait(current);
    }
  });

  // Someone who has gone back to typing isn't waiting, so a solo mock's clock runs again.
  window.addEventListener("input", () => {
    if (current?.message === "failed") {
      endWait(current);
    }
  });
  Blazor.addEventListener("enhancednavigationend", () => endWait(current));
  Blazor.addEventListener("enhancedload", () => {
    endWait(current);
    render(); // The new page has reset the notice's attributes.
  });

  // Blazor has no event for a failed request. forms.js doesn't resend a search, or a form that has been edited.
  window.addEventListener("unhandledrejection", (event) => {
    const isRequestError = /fetch|network|load failed|enhanced navigation/i.test(event.reason?.message);
    if (event.reason?.name === "FormEdited") {
      event.preventDefault();
      endWait(current);
    } else if (current && waits.has(current) && isRequestError) {
      endWait(current);
      current = addWait("failed");
    }
  });
}

function trackBusyButtons() {
  const options = { attributeFilter: ["aria-busy"] };
  new MutationObserver((changes) => {
    for (const { target } of changes) {
      const isBusy = target instanceof HTMLButtonElement && target.ariaBusy === "true";
      if (isBusy && ![...waits].some(({ button }) => button === target)) {
        const wait = beginWait(null);

        // This observer also works once the button has left the page.
        new MutationObserver((_, observer) => {
          observer.disconnect();
          endWait(wait);
        }).observe(target, options);
      }
    }
  }).observe(document.body, { ...options, subtree: true });
}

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

/**
 * Replaces a circuit's WebSocket if that has gone silent.
 *
 * The connection uses SignalR's stateful reconnect. Each side acknowledges messages, and sends the rest again on the
 * new socket, so a press arrives exactly once. A server that's only slow still acknowledges, and is left alone.
 * The connection's `transport` is undocumented, so check this class when you upgrade .NET.
 */
class SocketMonitor {
  #hub;
  /** @type {Transport | undefined} */
  #transport;
  #timer = 0;
  #received = 0;
  #awaitsAcknowledgment = false;

  /** @param {HubConnection} hub */
  constructor(hub) {
    this.#hub = hub;
  }

  expectAcknowledgment() {
    if (!this.#awaitsAcknowledgment) {
      this.#awaitsAcknowledgment = true;
      this.#expectMessage(silentAfterMs);
    }
  }

  /** SignalR has no event for acknowledgments and pings. */
  listen() {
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
    const response = await fetchHealth("pages");
    if (received !== this.#received || this.#hub.state !== "Connected") {
      return;
    }

    if (response) {
      this.#transport?.stop();
    }

    this.#expectMessage(response ? 2 * waitedMs : silentAfterMs);
  }
}

/**
 * Waits for each event of a circuit until its handler has finished. A handler that opens a dialog finishes only when
 * that closes, so a new dialog ends the wait, too: it's the user's turn.
 * @param {HubConnection} hub
 */
export function trackCircuit(hub) {
  /** @type {Map<unknown, { wait: Wait, dialogs: Element[] }>} With the dialogs that were open at the time. */
  const calls = new Map();
  const listDialogs = () => [...document.querySelectorAll("[role=dialog], dialog[open]")];

  /** @param {unknown} callId */
  function endCall(callId) {
    endWait(calls.get(callId)?.wait);
    calls.delete(callId);
  }

  function endCallsWithNewDialog() {
    for (const [callId, { dialogs }] of calls) {
      if (listDialogs().some((dialog) => !dialogs.includes(dialog))) {
        endCall(callId);
      }
    }
  }

  const socket = new SocketMonitor(hub);
  socket.listen();
  const send = hub.send.bind(hub);
  hub.send = (method, ...args) => {
    socket.listen();
    if (method === "BeginInvokeDotNetFromJS" && args[2] === "DispatchEventAsync") {
      calls.set(args[0], { wait: beginWait(findPressedButton()), dialogs: listDialogs() });
      socket.expectAcknowledgment();
    }

    return send(method, ...args);
  };
  hub.on("JS.EndInvokeDotNet", endCall);
  hub.on("JS.RenderBatch", () => setTimeout(endCallsWithNewDialog));
  hub.onclose(() => [...calls.keys()].forEach(endCall));
}

/** <pending-save> is in the page while a save is taking long. Drafts and components add it. */
class PendingSave extends HTMLElement {
  /** @type {Wait | undefined} */
  #wait;

  connectedCallback() {
    this.#wait = addWait("saving");
  }

  disconnectedCallback() {
    endWait(this.#wait);
  }
}

customElements.define("pending-save", PendingSave);
new ResizeObserver(placeNotice).observe(notice, { box: "border-box" });
window.addEventListener("click", ignoreRepeatedPress, true);
trackForms();
trackBusyButtons();
