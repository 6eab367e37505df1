// @ts-check
// Asks the server what typed estimates come to. It grades them with the same code.

/** The pause in typing before a request is sent. */
const pauseMs = 120;

/** @type {WeakMap<Element, AbortController>} */
const requests = new WeakMap();

/**
 * Shows the server's result for a field, unless the field asks again first.
 * @template Result
 * @param {Element} field An element within a form, whose token is sent.
 * @param {"estimate" | "sheet"} kind
 * @param {Record<string, string>} fields
 * @param {(result: Result | null) => void} show Receives null if the request fails.
 */
export function calculate(field, kind, fields, show) {
  const request = new AbortController();
  requests.get(field)?.abort();
  requests.set(field, request);
  setTimeout(async () => {
    const body = new URLSearchParams(fields);
    const result = await fetch(`/mock/calculator/${kind}`, { method: "POST", body, signal: request.signal })
      .then((response) => response.ok ? response.json() : null).catch(() => null);
    if (!request.signal.aborted) {
      show(result);
    }
  }, pauseMs);
}
