// The form of Try your own: a chosen file and a long link are sent at once, and too long a text is never sent.
const form = () => document.getElementById("try");
let sender = null;

function send(fields = []) {
  const added = fields.map(([name, value]) =>
    form().appendChild(Object.assign(document.createElement("input"), { type: "hidden", name, value })));
  form().requestSubmit();
  added.forEach((field) => field.remove());
}

// What follows the # of an address reaches no server by itself.
function openLink() {
  const shared = new URLSearchParams(location.hash.slice(1)).get("shared");
  if (!shared || !form()) return;
  history.replaceState(history.state, "", location.pathname + location.search);
  send([["shared", shared], ...[...new URLSearchParams(location.search)].filter(([name]) => name === "go")]);
  sender = { link: `#shared=${shared}` };
}

// The tab keeps a typed text, but not its result. So a text that had a result is sent again when it comes back.
const getRanKey = () => `ran ${location.pathname}${location.search}`;
const isEdited = ({ text } = form().elements) => text.value !== text.defaultValue;

function restoreResult() {
  if (!form() || !isEdited() || !sessionStorage.getItem(getRanKey())) return;
  sessionStorage.removeItem(getRanKey());
  send();
}

// An example that was edited is no longer that example.
function markExample() {
  const tab = document.querySelector("[data-shown-example]");
  if (tab && form()) tab.ariaCurrent = isEdited() ? null : "true";
}

document.addEventListener("draftrestored", () => {
  markExample();
  restoreResult();
});

document.addEventListener("input", ({ target, isTrusted }) => {
  if (!form() || target.form !== form()) return;
  markExample();
  if (isTrusted) sessionStorage.removeItem(getRanKey());
});

document.addEventListener("change", ({ target }) => target.matches("#try [type=file]") && target.value && send());

// After an edit, a reload must not open the link again.
document.addEventListener("input", ({ target, isTrusted }) => {
  if (isTrusted && target.form === form() && location.hash.startsWith("#shared=")) {
    history.replaceState(history.state, "", location.pathname + location.search);
  }
});

document.addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !event.target.matches(".try-pager input")) return;
  event.preventDefault();
  document.querySelector(".try-pager [value=start]").click();
});

document.addEventListener("submit", (event) => {
  if (event.target !== form()) return;
  const { elements: { file, text }, dataset: { most, large } } = form();
  const size = file.value ? (file.files[0].size - 2) / 2 : new Blob([text.value]).size;
  sender = { pager: event.submitter?.closest(".try-pager") && event.submitter.textContent };
  if (size <= most) return;
  event.preventDefault();
  file.value = "";
  document.getElementById("problem").textContent = large;
}, true);

document.addEventListener("click", async ({ target }) => {
  if (!target.matches(".try-link [data-copies]")) return;
  const [link, , status] = target.parentElement.children;
  const isCopied = await navigator.clipboard?.writeText(link.href).then(() => true, () => false);
  status.textContent = isCopied ? "Link copied." : "This browser won't copy it. Use the link's own menu.";
});

// The answer is below the form, often out of sight.
window.Blazor.addEventListener("enhancedload", () => {
  const sent = sender;
  sender = null;
  if (!sent || !form()) return openLink();
  form().elements.file.value = "";
  if (sent.link) history.replaceState(history.state, "", location.pathname + location.search + sent.link);
  const heading = document.querySelector(".try-result > h2");
  if (heading && !sent.link) sessionStorage.setItem(getRanKey(), "yes");
  const next = sent.pager
    ? [...document.querySelectorAll(".try-pager button:enabled")].find((one) => one.textContent === sent.pager)
    : null;
  (next ?? heading)?.focus({ preventScroll: Boolean(next) });
  if (!sent.pager) (heading ?? document.getElementById("problem")).scrollIntoView({ block: heading ? "start" : "center" });
});

window.addEventListener("hashchange", openLink);
openLink();
markExample();
restoreResult();
