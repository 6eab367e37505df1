import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mock, test } from "node:test";
import { runInNewContext } from "node:vm";

const source = readFileSync(new URL("../../wwwroot/service-worker.js", import.meta.url), "utf8");
const toUrl = (path) => new URL(path, "https://interview.example");
const offline = () => Promise.reject(new TypeError("Failed to fetch"));
const respond = (text, status = 200) => async () => new Response(text, { status });
const serve = (files) => async (url) => new Response(files[toUrl(url.url ?? url).pathname]);

// An in-memory CacheStorage.
function createCaches() {
  const stores = new Map();
  const read = (store, url) => store.get(toUrl(url).href)?.clone();
  return {
    keys: async () => [...stores.keys()],
    delete: async (name) => stores.delete(name),
    match: async (url) => [...stores.values()].map((store) => read(store, url)).find(Boolean),
    async open(name) {
      const store = stores.get(name) ?? new Map();
      stores.set(name, store);
      return {
        keys: async () => [...store.keys()].map((url) => ({ url })),
        match: async (url) => read(store, url),
        put: async (url, response) => store.set(toUrl(url).href, response),
      };
    },
  };
}

// By default, the cache is empty and timers never fire. Each call of the result takes the network that it should use.
function startWorker({ version = "1.0.0.0", caches = createCaches(), setTimeout = () => {} } = {}) {
  const listeners = {};
  const scope = {
    URL,
    Response: class extends Response {
      static redirect = (url, status) => Response.redirect(toUrl(url), status);
    },
    caches,
    setTimeout,
    location: toUrl(`/service-worker.js?v=${version}`),
    clients: { claim: mock.fn() },
    skipWaiting: mock.fn(),
    addEventListener: (type, listener) => { listeners[type] = listener; },
  };
  runInNewContext(source, scope);

  async function request(path, network, waitUntil = () => {}) {
    scope.fetch = network;
    const event = { request: new Request(toUrl(path)), waitUntil };
    const response = await new Promise((respondWith) => listeners.fetch({ ...event, respondWith }));
    return response.text();
  }

  // Like request, but also waits until the response is saved.
  async function get(path, network) {
    const pending = [];
    const text = await request(path, network, (work) => pending.push(work));
    await Promise.all(pending);
    return text;
  }

  async function install(network) {
    scope.fetch = network;
    await new Promise((waitUntil) => listeners.install({ waitUntil }));
    await new Promise((waitUntil) => listeners.activate({ waitUntil }));
  }

  // Posts a form without a connection, and returns where the worker sends the browser.
  async function post(path, name) {
    scope.fetch = offline;
    const request = new Request(toUrl(path), { method: "POST", body: new URLSearchParams({ _handler: name }) });
    Object.defineProperty(request, "mode", { value: "navigate" });
    const response = await new Promise((respondWith) => listeners.fetch({ request, respondWith }));
    return response.headers.get("location");
  }

  return { request, get, post, install, scope };
}

// A page as version 1.0 saved it, with its script at the root, and the same page today.
const oldFiles = { "/guides": '<script src="app.0123456789.js">', "/app.0123456789.js": "Old script" };
const newFiles = { "/guides": '<script src="shared/app.abcdefghij.js">', "/shared/app.abcdefghij.js": "New script" };

async function createOldCaches() {
  const caches = createCaches();
  const cache = await caches.open("1.0.0.0");
  await Promise.all(Object.entries(oldFiles).map(([path, text]) => cache.put(path, new Response(text))));
  return caches;
}

async function assertAvailableOffline(worker, files) {
  for (const [path, text] of Object.entries(files)) {
    assert.equal(await worker.get(path, offline), text);
  }
}

test("a saved page comes from the network when it's reachable, and the saved copy is updated", async () => {
  const { get } = startWorker();
  await get("/guides", respond("Unread"));

  assert.equal(await get("/guides", respond("Read")), "Read");
  assert.equal(await get("/guides", offline), "Read");
});

test("the saved page is shown if the network never responds", async () => {
  const { get, request } = startWorker({ setTimeout: (callback, _, argument) => callback(argument) });
  await get("/guides", respond("All guides"));

  assert.equal(await request("/guides", () => new Promise(() => {})), "All guides");
});

test("a search doesn't replace the saved index", async () => {
  const { get } = startWorker();
  await get("/guides", respond("All guides"));

  assert.equal(await get("/guides?q=raft", respond("Raft")), "Raft");
  assert.equal(await get("/guides", offline), "All guides");
});

test("the saved page is shown instead of a server error", async () => {
  const { get } = startWorker();
  await get("/guides", respond("All guides"));

  assert.equal(await get("/guides", respond("Bad Gateway", 502)), "All guides");
  assert.equal(await get("/guides", respond("Not found", 404)), "Not found");
});

test("a server error is shown if nothing is saved", async () => {
  assert.equal(await startWorker().get("/guides", respond("Unavailable", 503)), "Unavailable");
});

for (const [path, name, fallback] of [
  ["/", "open-Topics", "/practice/offline?item=Topics"],
  ["/", "end-day", "/offline"],
  ["/practice", "start-practice", "/practice/offline"],
  ["/guides/replication/quorum", "practice-list", "/practice/offline"],
  ["/guides/replication/quorum", "continue", "/offline"],
  ["/guides/replication/quorum", "topic-replication/quorum", "/offline"],
]) {
  test(`without a connection, the form ${name} leads to ${fallback}`, async () => {
    assert.equal(await startWorker().post(path, name), toUrl(fallback).href);
  });
}

for (const version of ["1.0.0.0", "1.1.0.0"]) {
  test(`an update to ${version} saves pages again with their moved files, and leaves one cache`, async () => {
    const caches = await createOldCaches();
    const worker = startWorker({ version, caches });

    await worker.install(serve(newFiles));

    await assertAvailableOffline(worker, newFiles);
    assert.deepEqual(await caches.keys(), [version]);
  });
}

test("a new worker takes over without waiting for open tabs to close", async () => {
  const { install, scope } = startWorker();

  await install(respond("You're offline"));

  assert.equal(scope.skipWaiting.mock.callCount(), 1);
  assert.equal(scope.clients.claim.mock.callCount(), 1);
});

test("pages that were saved before their files moved still work if the update fails", async () => {
  const caches = await createOldCaches();

  await assert.rejects(startWorker({ version: "1.1.0.0", caches }).install(offline));

  await assertAvailableOffline(startWorker({ caches }), oldFiles);
});

test("a saved guide can load its picture's modules offline", async () => {
  const worker = startWorker();
  await worker.get("/guides/replication", serve({
    "/guides/replication": '<scenario-widget data-loads="simulations/widget/widget.js">',
    "/simulations/modules": '["/simulations/stage/lanes.js", "/simulations/stage/paint.js"]',
    "/simulations/stage/lanes.js": 'export { text } from "./paint.js";',
    "/simulations/stage/paint.js": "Saved module",
  }));

  assert.equal(await worker.get("/simulations/stage/paint.js", offline), "Saved module");
  assert.equal(await worker.get("/simulations/stage/paint.js", respond("New module")), "New module");
});
