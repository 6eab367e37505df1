import assert from "node:assert/strict";
import { test } from "node:test";
import "./canvas.mjs";
import {
  blank, describe, keyOf, newId, parse, remove, serialize, toMermaid,
} from "../../wwwroot/interviews/board/drawing.js";
import { duplicate } from "../../wwwroot/interviews/board/edits.js";
import { boxSize, overlaps } from "../../wwwroot/interviews/board/geometry.js";
import { pasteDiagram } from "../../wwwroot/interviews/board/import.js";
import { parseFlowchart } from "../../wwwroot/interviews/board/mermaid.js";
import { Sketch } from "../../wwwroot/interviews/board/sketch.js";
import { tidied } from "../../wwwroot/interviews/board/tidy.js";

const viewport = { x: 0, y: 0, w: 800, h: 600 };
const gateway = { id: "b1", x: 0, y: 0, ...boxSize, text: "Gateway" };
const store = { id: "b2", x: 220, y: 0, ...boxSize, text: "Store", shape: "database" };
const design = { boxes: [gateway, store], texts: [], arrows: [{ from: "b1", to: "b2", text: "" }] };

// The editor's state without its DOM, with every box selected.
function createDesk(drawing) {
  const sketch = new Sketch();
  sketch.replace(drawing);
  return {
    sketch,
    selected: drawing.boxes.map(keyOf),
    view: { center: { x: 400, y: 300 }, seen: viewport, places: drawing.boxes.map((area) => ({ area })), bringIn() {} },
    discardEmptyShape() {},
    get drawing() { return sketch.drawing; },
    settle() { sketch.settle(); },
    select(keys) { this.selected = keys; },
    ask(message) { this.message = message; },
    redraw() {},
  };
}

const hasOverlap = ({ boxes }) => boxes.some((box) => boxes.some((other) => box !== other && overlaps(box, other)));

test("duplicating copies boxes with their arrows to a free spot, and selects the copies", () => {
  const desk = createDesk(design);

  duplicate(desk);

  assert.equal(describe(desk.drawing).get("b3>b4"), "Arrow from Gateway to Store");
  assert.deepEqual(desk.selected, ["b3", "b4"]);
  assert.equal(hasOverlap(desk.drawing), false);
});

test("an edit of several shapes is undone and redone in one step", () => {
  const desk = createDesk(design);
  duplicate(desk);
  const edited = desk.drawing;

  desk.sketch.undo();
  assert.deepEqual(desk.drawing, design);
  desk.sketch.redo();
  assert.deepEqual(desk.drawing, edited);
});

test("an edit that would exceed 300 shapes is rejected", () => {
  const boxes = Array.from({ length: 151 }, (_, index) => ({ ...gateway, id: `b${index}` }));
  const desk = createDesk({ ...blank, boxes });

  duplicate(desk);

  assert.equal(desk.drawing.boxes.length, 151);
  assert.match(desk.message, /The board is full/);
});

test("removing a box removes its arrows", () => {
  assert.deepEqual(remove(design, "b2"), { ...blank, boxes: [gateway] });
});

test("tidying separates overlapping boxes", () => {
  const stacked = { ...design, boxes: [gateway, { ...store, x: 0 }] };

  assert.equal(hasOverlap(stacked), true);
  assert.equal(hasOverlap(tidied(stacked, () => boxSize, viewport)), false);
});

test("a saved drawing is read back unchanged", () => {
  assert.equal(serialize(parse(serialize(design))), serialize(design));
});

test("a new box doesn't take the ID of a deleted box that has a size", () => {
  assert.equal(newId({ drawing: blank, confirmations: { "copies.b1": "3" } }, "b"), "b2");
});

test("a malformed drawing is read as blank", () => {
  assert.deepEqual(parse("{"), blank);
  assert.deepEqual(parse(serialize({ ...blank, boxes: [gateway, gateway] })), blank);
});

test("a drawing is exported as a Mermaid flowchart", () => {
  assert.equal(toMermaid(design), 'flowchart LR\n  n1["Gateway"]\n  n2[("Store")]\n  n1 --> n2\n');
});

for (const [source, labels, links, unreadLines = 0] of [
  ["Here:\r\n```mermaid\r\ngraph TD;a-->b-1;\r\n%% c\r\nstyle a fill:#fff\r\n```\r\nDone", "a,b-1", "a>b-1"],
  ['graph LR\na(API (v2)) & b(["🙂<br>x; &lt;"]) -. get .-> c@{ label: "C" }', "API (v2),🙂\nx; <,C", "a>c get,b>c get"],
  ["flowchart\nsubgraph s [Tier]\na\nend\nb <==>|sync| s ~~~ a", "a,b", "b>a sync,a>b"],
  ["graph TD\na[open\nb[B] --- c\nThat is all.", "B,c", "b>c", 2],
]) {
  test(`the flowchart ${JSON.stringify(source)} is read`, () => {
    const chart = parseFlowchart(source);

    assert.equal(chart.nodes.map(({ text }) => text).join(), labels);
    assert.equal(chart.links.map((link) => `${keyOf(link)} ${link.text}`.trim()).join(), links);
    assert.equal(chart.unreadLines, unreadLines);
  });
}

const listIds = (prefix, length) => Array.from({ length }, (_, index) => `${prefix}${index}`).join(";");

function pasteOnBlankBoard(statements) {
  const desk = createDesk(blank);
  Object.assign(desk.view, { room: viewport, fit() {} });
  pasteDiagram(desk, `graph LR\n${statements}`);
  return desk;
}

for (const [fact, statements, labels, links] of [
  ["reaches each box, even before the declaration", "x-->|get|s; subgraph s [Tier]; a; b; end", "x,a,b",
    "x>a get,x>b get"],
  ["finds it by a quoted title", 'subgraph "Tier"; a; end; x-->Tier', "a,x", "x>a"],
  ["finds it by a plain title", "subgraph Tier %% web\na\nend\nTier-->x", "a,x", "a>x"],
  ["connects every pair of two tiers", "subgraph s; a; b; end; subgraph t; c; d; end; s-->t", "a,b,c,d",
    "a>c,a>d,b>c,b>d"],
  ["enters a chain at its start and leaves at its end", "x-->s-->y; subgraph s; a-->b-->c; end", "x,y,a,b,c",
    "x>a,c>y,a>b,b>c"],
  ["enters a cycle at each box", "subgraph s; a<-->b; b-->c; d; end; x-->s", "a,b,c,d,x", "a>b,b>a,b>c,x>a,x>b,x>d"],
  ["returns from the same box if it's two-way", "subgraph s; a-->b; end; x<-->s", "a,b,x", "a>b,x>a,a>x"],
  ["follows arrows between nested subgraphs",
    "x-->s-->y; subgraph s; subgraph t; a; end; subgraph u; b; end; end; t-->u", "x,y,a,b", "x>a,b>y,a>b"],
  ["skips a box that an earlier subgraph holds", "subgraph s; a; end; subgraph t; b-->a; end; t-->x", "a,b,x",
    "b>a,b>x"],
  ["tells nested subgraphs with the same title apart",
    "subgraph s; subgraph Web tier; a; end; end; subgraph t; subgraph Web tier; b; end; end; s-->t", "a,b", "a>b"],
  ["skips a note", "subgraph s; a; n[Hot]:::note; end; x-->s", "a,Hot,x", "x>a"],
  ["can come from one of its own boxes", "subgraph s; a; b; a-->s; end", "a,b", "a>b"],
  ["works without the closing end", "end; x-->s; subgraph s; a", "x,a", "x>a"],
  ["works if two subgraphs mention each other", "subgraph s; a; t; end; subgraph t; b; s; end; x-->t", "a,b,x", "x>b"],
  ["ends at a box if the subgraph is empty", "subgraph s [Tier]; end; x-->s", "x,Tier", "x>s"],
]) {
  test(`an arrow at a subgraph ${fact}`, () => {
    const chart = parseFlowchart(`graph LR\n${statements}`);

    assert.equal(chart.nodes.map(({ text }) => text).join(), labels);
    assert.equal(chart.links.map((link) => `${keyOf(link)} ${link.text}`.trim()).join(), links);
    assert.equal(chart.unreadLines, 0);
  });
}

for (const [statements, message] of [
  ["subgraph s; a; b; end; x-->s", "Left out 1 subgraph frame. Moved 1 arrow from a frame to the boxes inside."],
  ["subgraph s; a; b; end; s-->s", "Left out 1 arrow from a box to itself. Left out 1 subgraph frame."],
  ["subgraph s; end; x-->s", "Drew a box for 1 empty subgraph."],
]) {
  test(`pasting "${statements}" says what became of the subgraph`, () => {
    assert.equal(pasteOnBlankBoard(statements).message, `Flowchart pasted. ${message}`);
  });
}

test("tiers that are too large to connect pair by pair still leave no box unconnected", () => {
  const desk = pasteOnBlankBoard(`subgraph s; ${listIds("a", 30)}; end; subgraph t; ${listIds("b", 20)}; end; s-->t`);

  assert.equal(desk.drawing.arrows.length, 30);
  assert.equal(new Set(desk.drawing.arrows.flatMap(({ from, to }) => [from, to])).size, 50);
  assert.match(desk.message, /paired in order/);
});

test("a subgraph whose arrows can't fit is refused with the reason", () => {
  const desk = pasteOnBlankBoard(`subgraph s; ${listIds("a", 200)}; end; x-->s`);

  assert.deepEqual(desk.drawing, blank);
  assert.match(desk.message, /past 300.*once for each box/);
});

test("an exported box is read back with its label and shape", () => {
  const box = { id: "n1", shape: "queue", text: '1. "a" <b> #35; [**x**]\n`\\n` %% |' };

  assert.deepEqual(parseFlowchart(toMermaid({ ...blank, boxes: [box] })).nodes, [box]);
});

for (const [source, message] of [
  ['{"type":"excalidraw/clipboard"}', /Excalidraw/],
  ["sequenceDiagram\nA->>B: hi", /kind of Mermaid/],
  [`graph TD\n${"a & ".repeat(9999)}a --> ${"b & ".repeat(9999)}b`, /past 300/],
]) {
  test(`a refused paste says ${message}`, () => {
    const desk = createDesk(design);

    pasteDiagram(desk, source);

    assert.match(desk.message, message);
  });
}
