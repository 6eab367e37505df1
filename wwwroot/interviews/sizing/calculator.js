// @ts-check
// Asks the server what typed estimates come to. It grades them with the same code.

/** The pause in typing before a request is sent. */
const pauseMs = 120;

/** @type {WeakMap<Element, AbortController>} */
const requests = new WeakMap();

/**
 * Shows the server's result for a field, unless the field asks again first.
 * @template Result
 * @param {Element} field
 * @param {"estimate" | "sheet"} kind
 * @param {{ text: string, unit?: string, label?: string }} body
 * @param {(result: Result | null) => void} show Receives null if the request fails.
 */
export function calculate(field, kind, body, show) {
  const request = new AbortController();
  requests.get(field)?.abort();
  requests.set(field, request);
  setTimeout(async () => {
    const result = await fetch(`/mock/calculator/${kind}`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
      signal: request.signal,
    }).then((response) => response.ok ? response.json() : null).catch(() => null);
    if (!request.signal.aborted) {
      show(result);
    }
  }, pauseMs);
}
