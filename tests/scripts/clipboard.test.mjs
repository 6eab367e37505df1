import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import "./canvas.mjs";
import { Clipboard } from "../../wwwroot/interviews/board/clipboard.js";
import { keyOf } from "../../wwwroot/interviews/board/drawing.js";
import { boxSize } from "../../wwwroot/interviews/board/geometry.js";

const box = { id: "b1", x: 0, y: 0, ...boxSize, text: "Gateway" };

// Copies a box, and returns what the board said.
async function copyWith(clipboard) {
  Object.defineProperty(navigator, "clipboard", { value: clipboard, configurable: true });
  const said = [];
  const drawing = { boxes: [box], texts: [], arrows: [] };
  new Clipboard({ drawing, selected: [keyOf(box)], say: (text) => said.push(text), redraw() {} }).copy();
  await setImmediate();
  return said;
}

test("the board says Copied once the system's clipboard has the shapes", async () => {
  assert.deepEqual(await copyWith({ writeText: () => Promise.resolve() }), ["Copied"]);
});

test("without the system's clipboard, the board says that the shapes can only be pasted there", async () => {
  const onlyHere = ["Your browser blocked copying, so you can paste this only on this board."];

  assert.deepEqual(await copyWith({ writeText: () => Promise.reject(new Error("Denied")) }), onlyHere);
  assert.deepEqual(await copyWith(undefined), onlyHere);
});
