// Checks every stylesheet against the oldest browsers that the manual promises.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import { generate, parse, walk } from "css-tree";

const { css } = createRequire(import.meta.url)("@mdn/browser-compat-data");
const root = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, root), "utf8");

const [, chrome, firefox, safari] = read("content/docs/start.md").replace(/\s+/g, " ")
  .match(/Chrome or Edge ([\d.]+), Firefox ([\d.]+), or Safari (\d+(?:\.\d+)?)/).map(Number);

// A browser that lacks one of these loses a nicety, but no color, text, or control.
const optional = [
  "break-after", "content-visibility", "details-content", "field-sizing", "forced-color-adjust", "interactivity",
  "overflow-anchor", "rx", "scroll-initial-target", "scrollbar-width", "text-wrap", "zoom",
];

// The tests below check their fallbacks.
const withFallback = ["light-dark", "property"];

const nodes = [];
for (const file of execFileSync("git", ["ls-files", "*.css"], { cwd: root, encoding: "utf8" }).trim().split("\n")) {
  walk(parse(read(file), { parseCustomProperty: true }), function (node) {
    const { rule, atrule, block, declaration } = this;
    nodes.push({ ...node, file, rule, atrule, parent: block, declaration });
  });
}

const declarations = nodes.filter(({ type, rule }) => type === "Declaration" && rule);
const getSelector = ({ rule }) => generate(rule.prelude);
const getValue = ({ value }) => generate(value).trim();
const isFallback = ({ atrule }) =>
  atrule?.name === "supports" && /^not ?\(color:light-dark/.test(generate(atrule.prelude));

function findFeature({ type, name, property, declaration }) {
  const { types } = css;
  switch (type) {
    case "Declaration": return css.properties[property];
    case "Identifier": return css.properties[declaration?.property]?.[name];
    case "Function": return types[name] ?? types.color[name] ?? types.gradient[name] ?? types.image[name];
    case "Atrule": return css["at-rules"][name];
    case "Feature": return css["at-rules"].media[name];
    case "PseudoClassSelector": case "PseudoElementSelector": return css.selectors[name];
    default: return undefined;
  }
}

function isSupported({ __compat: { support } }, prefix) {
  return Object.entries({ chrome, firefox, safari }).every(([browser, oldest]) => [support[browser]].flat().some(
    (entry) => (!entry.prefix || entry.prefix === prefix)
      && !entry.flags && !entry.alternative_name && !(parseFloat(entry.version_removed) <= oldest)
      && parseFloat(String(entry.version_added).replace("≤", "")) <= oldest));
}

test("the stylesheets need nothing that a promised browser lacks", () => {
  const missing = nodes.filter((node) => {
    const feature = findFeature(node);
    const property = node.property ?? (node.type === "Identifier" ? node.declaration?.property : undefined);
    const name = property ?? node.name;
    if (!feature?.__compat || name.startsWith("-") || [...optional, ...withFallback].includes(name)) {
      return false;
    }

    const hasPrefixed = node.parent?.children.some((sibling) => sibling.property === `-webkit-${property}`);
    return !isSupported(feature, hasPrefixed ? "-webkit-" : null) && !(hasPrefixed && node.type === "Identifier");
  });

  assert.deepEqual(missing.map(({ file, property, name }) => `${file}: ${property ?? name}`), []);
});

test("a browser without light-dark() gets each color, in its dark variant on the dark stages", () => {
  const fallbacks = declarations.filter(isFallback);
  const findFallback = (property, isDark) =>
    fallbacks.find((node) => node.property === property && (getSelector(node) !== ":root") === isDark);

  for (const color of declarations.filter((node) => getValue(node).includes("light-dark("))) {
    const variants = [false, true].map((isDark) => findFallback(color.property, isDark));
    const fallback = `light-dark(${variants.map((node) => node && getValue(node))})`;
    assert.equal(`${color.file} ${color.property}: ${fallback}`, `${color.file} ${color.property}: ${getValue(color)}`);
  }
});

test("each part of a page that's always dark gets the dark fallbacks", () => {
  const covered = declarations.filter(isFallback).map(getSelector).join();
  const stages = declarations.filter((node) => node.property === "color-scheme" && getValue(node) === "dark")
    .map((node) => node.file.endsWith("code-run.css") ? "code-run" : getSelector(node)) // It styles a shadow root.
    .filter((selector) => !selector.startsWith(":root"));

  assert.deepEqual(stages.filter((selector) => !covered.includes(selector)), []);
});

test("a browser without @property has a value wherever a registered property is used", () => {
  const registered = nodes.filter(({ type, name }) => type === "Atrule" && name === "property");

  for (const { file, prelude } of registered) {
    const use = `var(${generate(prelude)})`;
    const bare = declarations.filter((node) => node.file === file && getValue(node).includes(use));
    assert.deepEqual(bare.map(getSelector), []);
  }
});

test("a line's color or style isn't in the text-decoration shorthand, which Safari would drop", () => {
  const shorthands = declarations.filter((node) => node.property === "text-decoration" && node.value.children.size > 1);

  assert.deepEqual(shorthands.map((node) => `${node.file}: ${getSelector(node)}`), []);
});
