// The look of the editor. Its colors are the page's, and code.css gives a listing the same ones.
import { EditorView, HighlightStyle, syntaxHighlighting, tags } from "../../vendor/codemirror/codemirror.js";

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--locks)" },
  { tag: [tags.function(tags.definition(tags.variableName)), tags.definition(tags.className)], color: "var(--accent)" },
  { tag: [tags.string, tags.special(tags.string)], color: "var(--right)" },
  { tag: tags.number, color: "var(--due)" },
  { tag: [tags.comment, tags.meta], color: "var(--soft)" },
]);

const threads = Object.fromEntries(
  [1, 2, 3, 4, 5, 6].map((color) => [`.cm-line[data-color="${color}"]`, { "--tone": `var(--thread-${color})` }]));

const theme = EditorView.theme({
  "&": { flex: "1", minWidth: "0", minHeight: "0", containerType: "inline-size" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { flex: "1", font: "inherit", fontVariantLigatures: "none" },
  ".cm-content": { padding: "10px 0", caretColor: "var(--ink) !important" },
  ".cm-line": { position: "relative", padding: "0 12px 0 var(--badges)" },
  ".cm-gutters": { border: "0", background: "var(--surface)", color: "var(--soft)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "var(--numbers)", padding: "0 4px", fontSize: "0.86em" },
  "&.cm-focused .cm-matchingBracket": { background: "var(--accent-soft)", outline: "1px solid var(--edge)" },
  ".cm-line[data-kind=now]": { background: "var(--due-soft)" },
  ".cm-line[data-kind=bad]": { background: "var(--wrong-soft)" },
  ".cm-line[data-kind]": { outline: "1px solid transparent" }, // shows in high contrast
  ".cm-line[data-who]::before": {
    content: "attr(data-who)", position: "absolute", left: "2px", top: "2px", minWidth: "25px", borderRadius: "6px",
    background: "var(--tone)", color: "var(--surface)", font: "700 11px/17px var(--text)", textAlign: "center",
  },
  ".cm-line[data-note]::after": {
    content: "attr(data-note)", display: "block", maxWidth: "calc(100cqw - var(--numbers) - var(--badges) - 28px)",
    whiteSpace: "normal", color: "var(--soft)", font: "560 0.76rem/21px var(--text)",
  },
  ".cm-line[data-kind=bad]::after": { color: "var(--wrong)" },
  ...threads,
});

export const look = [theme, syntaxHighlighting(colors)];
