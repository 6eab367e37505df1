import assert from "node:assert/strict";
import { test } from "node:test";
import { Desk } from "../../wwwroot/simulations/sandbox/desk.js";

/** Opens a desk whose user gives the same answer to every question. */
function openDesk(answer) {
  const stored = new Map();
  const questions = [];
  Object.defineProperty(globalThis, "localStorage", {
    configurable: true,
    value: { getItem: (key) => stored.get(key), setItem: (key, value) => stored.set(key, value) },
  });
  globalThis.document = {
    getElementById(id) {
      const parts = { "[data-name]": { textContent: "" }, "[data-confirms]": {} };
      return {
        querySelector: (selector) => parts[selector],
        hidePopover() {},
        showPopover() {
          questions.push([id, parts["[data-name]"].textContent]);
          if (answer) {
            parts["[data-confirms]"].onclick();
          }
        },
      };
    },
  };
  const stage = { querySelector: () => ({ focus() {} }) };
  const desk = Object.assign(new Desk(stage), { show() {}, say() {} });
  const save = (name, seed) => {
    stage.run = { plan: { seed, acts: [] }, now: 0 };
    desk.name.value = name;
    desk.save();
  };
  const listSeeds = () => JSON.parse(stored.get("sandbox-runs")).map(({ plan }) => plan.seed);
  return { desk, questions, save, listSeeds };
}

for (const [answer, seeds] of [[false, [1, 2]], [true, [2, 3]]]) {
  test(`saving under an existing name asks, and ${answer ? "yes replaces" : "no keeps"} that run`, () => {
    const { questions, save, listSeeds } = openDesk(answer);
    save("split brain", 1);
    save("slow disk", 2);

    save("split brain", 3);

    assert.deepEqual(questions, [["replace-run", "split brain"]]);
    assert.deepEqual(listSeeds(), seeds);
  });
}

for (const [answer, seeds] of [[false, [1]], [true, []]]) {
  test(`deleting a saved run asks, and ${answer ? "yes deletes" : "no keeps"} it`, () => {
    const { desk, save, listSeeds } = openDesk(answer);
    save("split brain", 1);

    desk.forget("split brain");

    assert.deepEqual(listSeeds(), seeds);
  });
}
