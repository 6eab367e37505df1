// @ts-check
// Fetches a server-rendered page in the background, and patches parts of it into the current page.
//
// Scripts that must start offline or within the request budget import this module on first use, with
// window.importPageUpdates(). App.razor names it, so the service worker saves it with the page.
// The worker saves only files that a page's HTML names, so a script that runs offline can't have static imports.

/**
 * @typedef {object} PageResponse
 * @property {boolean} ok
 * @property {number} status
 * @property {ResponseType} type
 * @property {string} url The URL after redirects.
 * @property {string} text
 * @property {Document | null} page The parsed body if it's HTML, even for an error status.
 */

/**
 * @param {string} url
 * @param {RequestInit} [options]
 * @returns {Promise<PageResponse | null>} Null if the connection fails or the request is aborted.
 */
export async function fetchPage(url, options) {
  try {
    const response = await fetch(url, options);
    const text = await response.text();
    const isHtml = response.headers.get("content-type")?.startsWith("text/html");
    const page = isHtml ? new DOMParser().parseFromString(text, "text/html") : null;
    return { ok: response.ok, status: response.status, type: response.type, url: response.url, text, page };
  } catch {
    return null;
  }
}

/**
 * Replaces an element's content with that of the element with the same ID in a fetched page, if there is one. The
 * element itself stays, so screen readers announce changes to a live region. Focus stays at the same link position.
 * @param {Element} element
 * @param {Document} page
 */
export function patch(element, page) {
  const source = page.getElementById(element.id);
  if (!source) {
    return;
  }

  const focusedIndex = [...element.querySelectorAll("a")].findIndex((link) => link === document.activeElement);
  element.replaceChildren(...source.childNodes);
  element.querySelectorAll("a")[focusedIndex]?.focus();
}

/**
 * Like {@link patch}, but leaves identical content alone, so screen readers don't announce it again.
 * @param {Element} element
 * @param {Document} page
 */
export function patchIfChanged(element, page) {
  if (page.getElementById(element.id)?.innerHTML !== element.innerHTML) {
    patch(element, page);
  }
}
