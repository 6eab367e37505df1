// Lets people go on offline: with today's list, questions to answer, and the guides that they opened.
// Pages come from the network while it answers. Downloads, live connections, and most forms don't pass here.

const release = new URL(location).searchParams.get("v"); // a new release has a cache of its own
const offlinePage = "/offline";
const moduleList = "/simulations/modules"; // see PictureModules.cs
const patienceMs = (page) => page === "/" ? 10000 : 3000; // an old list misleads, an old guide doesn't

const isSaved = ({ pathname }) => /^\/(practice\/offline|interview-day|guides(\/[^/]+){0,2})?$/.test(pathname);
const startsPractice = ({ pathname }) => /^\/(practice|questions|guides(\/[^/]+){2})?$/.test(pathname);
const isVersioned = ({ pathname, search }) =>
  /\.[a-z0-9]{10}\.(styles\.)?(css|js|svg)$/.test(pathname) || search.startsWith("?v=");
const isWidgetModule = ({ pathname }) => /^\/simulations\/(sandbox|stage|widget)\/[^/]+\.js$/.test(pathname);
const isPage = ({ headers }, { pathname }) => headers.get("accept")?.startsWith("text/html") && !pathname.includes(".");

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(activate()));
addEventListener("fetch", (event) => {
  const { request } = event;
  const address = new URL(request.url);
  if (request.method === "POST" && request.mode === "navigate" && startsPractice(address)) {
    event.respondWith(fetch(request.clone()).catch(async () => Response.redirect(await findFallback(request), 303)));
  }

  if (request.method !== "GET" || address.origin !== location.origin) {
    return;
  }

  if (isVersioned(address)) {
    event.respondWith(file(request.url));
  } else if (isWidgetModule(address)) {
    event.respondWith(fetch(request).catch(async () => await caches.match(request.url) ?? Response.error()));
  } else if (isSaved(address)) {
    event.respondWith(savedPage(event, address));
  } else if (isPage(request, address)) {
    event.respondWith(fetch(request).catch(() => caches.match(offlinePage)));
  }
});

// Where a form leads without a connection. The practice page knows which of today's items it can offer.
async function findFallback(request) {
  // A page's own form comes here only until forms.js has loaded. Only some of them start practice.
  const name = (await request.formData()).get("_handler") ?? "";
  if (name.startsWith("open-")) {
    return `/practice/offline?item=${encodeURIComponent(name.slice("open-".length))}`;
  }

  return ["start-practice", "practice-list"].includes(name) ? "/practice/offline" : offlinePage;
}

// Pages ask for what should be saved now, and hear whether it is.
addEventListener("message", (event) => {
  const pages = event.data.map((address) => new URL(address, location))
    .filter((page) => isSaved(page) || page.pathname === offlinePage);
  const [port] = event.ports;
  event.waitUntil(clients.claim().catch(() => {})); // a page that was loading during activation has been missed
  event.waitUntil(getAll(pages).then(() => port.postMessage(true), () => port.postMessage(false)));
});

// What an earlier release has saved is saved anew, so that it fits the new styles and scripts.
async function install() {
  const earlier = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
  const pages = earlier.flat().map(({ url }) => new URL(url)).filter(isSaved);
  await getAll([new URL(offlinePage, location), ...pages]);
  await skipWaiting();
}

// A few at a time: all guides are hundreds of pages.
function getAll(pages) {
  const left = pages.values();
  return Promise.all(Array.from({ length: 6 }, async () => {
    for (const { pathname } of left) {
      await save(pathname, fetch(pathname));
    }
  }));
}

async function activate() {
  const names = await caches.keys();
  await Promise.all(names.filter((name) => name !== release).map((name) => caches.delete(name)));
  await clients.claim();
}

// From the network, or as it was saved if that fails or takes too long. A query may filter the page, so its response
// isn't saved, and is worth waiting for.
async function savedPage(event, { pathname: page, search }) {
  const saved = await withOfflineNotice(await caches.match(page));
  const latest = fetch(event.request);
  if (!search) {
    event.waitUntil(save(page, latest.then((answer) => answer.clone())).catch(() => {}));
  }

  if (!saved) {
    return latest.catch(() => caches.match(offlinePage));
  }

  const usable = latest.then((answer) => answer.status >= 500 ? saved : answer, () => page === "/" ? withStoppedNotice(saved) : saved);
  return search ? usable : Promise.race([usable, new Promise((resolve) => setTimeout(resolve, patienceMs(page), saved))]);
}

async function withOfflineNotice(page) {
  return page && new Response((await page.text()).replace('<div class="saved-copy" hidden', '<div class="saved-copy"'), page);
}

// The saved home page would otherwise look as if the app were running.
async function withStoppedNotice(page) {
  return new Response((await page.text()).replace('class="reconnect"', 'class="reconnect" data-stopped'), page);
}

let savingModules = null;
let requests = 0;
const savedBy = new Map(); // for each page, the number of the request whose answer is saved

// A page is saved with the files that it names. That can take long, and never replaces the answer to a later request.
async function save(page, coming) {
  const request = ++requests;
  const answer = await coming;
  if (answer.ok && !answer.redirected) {
    const text = await answer.clone().text();
    const named = [...text.matchAll(/(?:href|src|data-loads)="([^"]+)"/g)].map(([, name]) => new URL(name, location));
    await Promise.all(named.filter(isVersioned).map(({ href }) => file(href)));
    if (named.some(isWidgetModule)) {
      await (savingModules ??= saveModules().finally(() => { savingModules = null; }));
    }

    const cache = await caches.open(release);
    if (request > (savedBy.get(page) ?? 0)) {
      savedBy.set(page, request);
      await cache.put(page, answer);
    }
  }
}

// A saved guide needs these to draw its pictures.
async function saveModules() {
  const list = await file(moduleList);
  const saved = new Set((await (await caches.open(release)).keys()).map(({ url }) => new URL(url).pathname));
  const missing = list.ok ? (await list.json()).filter((module) => !saved.has(module)) : [];
  await Promise.all(missing.map(file));
}

// Its address names its version, so it never changes.
async function file(address) {
  const cache = await caches.open(release);
  const saved = await cache.match(address);
  if (saved) {
    return saved;
  }

  const answer = await fetch(address);
  if (answer.ok) {
    await cache.put(address, answer.clone());
  }

  return answer;
}
