// Lints Python source with Ruff's WebAssembly build, which npm installs with the other linters.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";

const root = new URL("../../", import.meta.url);
const ruff = new Workspace({ "line-length": 120 }, PositionEncoding.Utf16);
const generated = [".git", ".venv", "bin", "node_modules", "obj"];

// The two folders hold programs for the judge's own interpreter. The script predates this check.
const unchecked = ["content", "src/Interview.Judge/Library", "src/vectors/make.py"];

function listFiles(folder) {
  return readdirSync(new URL(folder, root), { withFileTypes: true })
    .filter(({ name }) => !generated.includes(name) && !unchecked.includes(folder + name))
    .flatMap((entry) => entry.isDirectory() ? listFiles(`${folder}${entry.name}/`) : folder + entry.name);
}

function lint(path, source) {
  return ruff.check(source).map((error) => `${path}:${error.start_location.row}: ${error.code} ${error.message}`);
}

test("Ruff reports an unused import", () => {
  assert.match(lint("example.py", "import os\n").join(), /example.py:1: F401/);
});

test("Python source passes Ruff", () => {
  const paths = ["", "src/Interview.Judge/Library/Typed/"].flatMap(listFiles).filter((path) => path.endsWith(".py"));

  assert.deepEqual(paths.flatMap((path) => lint(path, readFileSync(new URL(path, root), "utf8"))), []);
});
