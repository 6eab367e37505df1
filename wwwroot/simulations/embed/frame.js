// A run in someone's page. It does what app.js does for the stage, and leaves the page around it alone.
import "../../shared/touch-sliders.js";

const stage = document.querySelector("scenario-stage, sandbox-stage");
const widget = document.querySelector("scenario-widget");
const note = document.querySelector(".framed-note");
const save = document.querySelector("[data-picture]");

(stage ?? widget)?.addEventListener("step", ({ detail }) => note?.toggleAttribute("data-now", `${detail.step}` === note.dataset.step));

document.addEventListener("keydown", (event) => {
  const { key, target } = event;
  const button = [...document.querySelectorAll("[data-key]:enabled")].find((one) => one.dataset.key === key);
  if (!button || target.closest(".widget-panel") || event.ctrlKey || event.altKey || event.metaKey || (key === " " && target.matches("a, button"))) return;
  event.preventDefault();
  button.click();
});

save.addEventListener("click", async () => {
  const { pictureOf } = await import("./picture.js");
  const shown = stage?.isConnected ? stage : widget;
  const said = (selector) => shown.querySelector(selector)?.textContent.trim() ?? "";
  const file = await pictureOf(shown.querySelector(".floor svg, .sb-picture, .widget-picture svg, .race-board"), {
    promise: widget ? "" : `${said(".sb-promise b")}: ${said(".sb-promise span")}`,
    happens: said(".moment h2, .sb-told h2, .widget-sentence"),
    why: said(".moment .why, .widget-formula"),
    note: note?.matches(":not([data-step]), [data-now]") ? note.lastElementChild.textContent : "",
    source: `${document.title} · Interview`,
  });
  const moment = shown === widget ? "result" : stage.run ? `${Math.floor(stage.run.now)}ms` : `step-${stage.step}`;
  const download = `${location.pathname.split("/").findLast(Boolean)}-${moment}.png`;
  Object.assign(document.createElement("a"), { href: file, download }).click();
});

if (stage) import(new URL(stage.dataset.loads, document.baseURI));
if (widget) import("../widget/widget.js");
