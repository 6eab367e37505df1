// @ts-check
// Sends the press of a form's button until a server answers, while the screen stays as it is. Every try has the same
// key, so the press counts once: see RepeatedPressMiddleware.cs.
//
// A form with [data-enhance] has its next page patched in by Blazor. One with [data-full-load] is enhanced only while
// it's sent: a refusal is patched in, and the page after a success is loaded in full.
//
// This file has no imports, because the service worker wouldn't save them.

const retryMs = 1500;

/** A request on a dead connection can hang for minutes. After this long, another press replaces it. */
const replaceAfterMs = 10000;

/** What a proxy answers while the app is restarting, and what the app answers without its database. */
const unavailableStatuses = [502, 503, 504];

/** @typedef {{ form: HTMLFormElement, button: HTMLElement | null, key: string, at: number }} Press */

/** The press that has no answer yet. Editing its form withdraws it. @type {Press | null} */
let pending = null;

/** The latest submit event's press. Another script may still cancel that event. @type {Press | null} */
let submitted = null;

/** The address of the page that a [data-full-load] form's response is being patched into. @type {string | null} */
let patchedAddress = null;

function createKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16)); // randomUUID needs HTTPS
  return [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** @param {SubmitEvent} event */
function notePress(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.matches("[method=post]:is([data-enhance], [data-full-load])")) {
    return;
  }

  const earlier = pending?.form === form && pending.button === event.submitter ? pending : null;
  if (earlier && performance.now() - earlier.at < replaceAfterMs) {
    event.preventDefault();
    event.stopPropagation();
    return;
  }

  form.setAttribute("data-enhance", "");
  submitted = { form, button: event.submitter, key: earlier?.key ?? createKey(), at: performance.now() };
}

/**
 * @param {Press} press
 * @param {() => Promise<Response>} send
 * @param {AbortSignal | null | undefined} signal Aborts when a link or another press takes over.
 */
async function sendUntilAnswered(press, send, signal) {
  const notice = document.createElement("pending-save");
  try {
    for (;;) {
      const response = await send().catch(() => null);
      signal?.throwIfAborted();
      if (response && !unavailableStatuses.includes(response.status)) {
        return response;
      }

      // Without a connection, this form has a page of its own that the service worker has saved.
      if (!response && press.form.dataset.offline && navigator.serviceWorker?.controller) {
        return new Response(null, { status: 201, headers: { location: press.form.dataset.offline } });
      }

      if (!notice.isConnected) {
        document.body.append(notice);
      }

      await new Promise((resolve) => setTimeout(resolve, retryMs));
      signal?.throwIfAborted();
      if (pending !== press) {
        throw new DOMException("The form was edited before it reached a server.", "FormEdited");
      }
    }
  } finally {
    notice.remove();
  }
}

/** @param {string} address */
function loadInFull(address) {
  const url = new URL(address, document.baseURI);
  if (url.hash && url.pathname === location.pathname && url.search === location.search) {
    // Going to a fragment of the current URL would only scroll.
    history.replaceState(history.state, "", `${url.pathname}${url.search}${url.search ? "&" : "?"}`);
    location.replace(url);
  } else {
    location.assign(url);
  }
}

/**
 * A dialog that asked for confirmation would stay open over the response. One that contains the form shows it.
 * @param {Press} press
 */
function closeQuestion({ form, button }) {
  const dialog = button?.closest("dialog");
  if (dialog?.matches(":popover-open") && !dialog.contains(form)) {
    dialog.hidePopover();
  }
}

/**
 * @param {Press} press
 * @param {RequestInfo | URL} url
 * @param {RequestInit} request
 * @returns {Promise<Response>}
 */
async function post(press, url, request) {
  const isFullLoad = press.form.hasAttribute("data-full-load");
  const headers = { ...request.headers, "Idempotency-Key": press.key, ...isFullLoad && { "Full-Load": "1" } };
  pending = press;
  try {
    const send = () => nativeFetch(url, { ...request, headers, mode: "same-origin" });
    const response = await sendUntilAnswered(press, send, request.signal);
    const next = response.status === 201 && response.headers.get("location");
    if (next) {
      loadInFull(next);
      await new Promise(() => {}); // The button stays busy until the next page replaces this one.
    }

    closeQuestion(press);
    patchedAddress = isFullLoad ? location.href : null;
    return response;
  } finally {
    if (pending === press) {
      pending = null;
    }
  }
}

/** Blazor restores the address that the page was loaded with, and a patched page gets no autofocus from the browser. */
function finishPatch() {
  if (patchedAddress) {
    history.replaceState(history.state, "", patchedAddress);
    patchedAddress = null;
    /** @type {HTMLElement | null} */ (document.querySelector("main [autofocus]"))?.focus();
  }
}

// Blazor would show any response as the page, even a proxy's error, and has no hook for its requests.
const nativeFetch = window.fetch.bind(window);
window.fetch = (url, request) => {
  const isEnhancedPost = request?.method === "post" && new Headers(request.headers).get("accept")?.includes("blazor");
  return request && isEnhancedPost && submitted ? post(submitted, url, request) : nativeFetch(url, request);
};

window.addEventListener("submit", notePress, true);
window.addEventListener("input", ({ target }) => {
  if (/** @type {HTMLInputElement} */ (target).form === pending?.form) {
    pending = null;
  }
}, true);
window.addEventListener("pageshow", () => { pending = null; }); // Back can restore a page that was left while busy.
Reflect.get(window, "Blazor").addEventListener("enhancedload", finishPatch);
Reflect.set(window, "resendsForms", true);
