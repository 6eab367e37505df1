// @ts-check

/**
 * @typedef {object} Listeners
 * @property {string | null} model The name of the learner's AI model, if they have one.
 * @property {boolean} canTranscribe Whether the site has a speech service.
 */

/**
 * Asks who would get the learner's words. It isn't cached, because Settings can change that at any time.
 * @returns {Promise<Listeners>}
 */
export async function listListeners() {
  const response = await fetch("/speak/listeners");
  if (!response.ok) {
    throw new Error(`The server returned status ${response.status}.`);
  }

  return response.json();
}

/**
 * Sends a request to the learner's model. Resolves to its reply, or to the cause of the failure.
 * @template Reply
 * @param {string} url
 * @param {string} body JSON
 * @returns {Promise<Reply | { problem: string }>}
 */
export async function askModel(url, body) {
  try {
    const response = await fetch(url, { method: "PUT", body, headers: { "Content-Type": "application/json" } });
    if (response.status === 413) {
      return { problem: "This is too long for the model." };
    }

    return response.status === 200 ? await response.json() : { problem: "This page is out of date. Reload it." };
  } catch {
    return { problem: "We couldn't reach the app." };
  }
}
