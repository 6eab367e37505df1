// @ts-check
// Computes a typed estimate with the sizing sheet's calculator.
import { evaluate } from "../sizing/expression.js";

/** @typedef {{ value: number, bytes: number, seconds: number }} Quantity */

const maxLength = 300;
const hedge = /^(?:[~≈=]|about |around |roughly |approx\w*\.? )\s*/i;
const range = /^[\d.,]+ ?\p{L}*\s*(?:[-–]|to)\s*[\d.,]+[\p{L} /]*$/u;

/** @type {(text: string, allowsWords: boolean) => Quantity | null} */
const read = (text, allowsWords) => evaluate(text, new Map(), allowsWords);

/**
 * The calculator skips words that it doesn't know. "3 terabytes" and "6M daily" would become plain numbers.
 * @param {string} text
 */
const spellUnits = (text) => text
  .replace(/\b([kmgtp])(?:ilo|ega|iga|era|eta)(byte|bit)s?\b/gi, "$1$2")
  .replace(/\b(dai|hour|week|month|year)ly\b/gi, (_, period) => `per ${period.replace(/dai/i, "day")}`)
  .replace(/\b(?:each|every)\b/gi, "per")
  .replace(/(?<=\d ?)(?:mil|mn|mm)\b/gi, "million")
  .replace(/(?<=\d ?)bil\b/gi, "billion")
  .replace(/ hundred\b/gi, "e2")
  .replace(/ ?percent\b/gi, "%");

/**
 * Returns the value in the field's unit, or null if the text is no single quantity of that kind.
 * @param {string} typed Such as "6M / day", "6M / 86,400 = 70", or "11,000 GB".
 * @param {string} unit Such as "a second", "TB a day", or "links".
 */
export function calculate(typed, unit) {
  const result = typed.split(/[=≈]/).findLast((part) => part.trim()) ?? "";
  let text = spellUnits(result.replace(/\s+/g, " ").trim().replace(hedge, ""));
  const target = read(`1 ${unit}`, true);
  if (!target || text.length > maxLength || range.test(text)) {
    return null;
  }

  // A lone letter means what the field suggests: "11T" is terabytes, "5m" is minutes, and "22 b" is billions.
  const [, digits, letter] = /^([\d.,]+) ?([a-z])$/i.exec(text) ?? [];
  const isMeasure = target.bytes > 0 || target.seconds > 0;
  if (isMeasure && letter?.toLowerCase() === unit[0].toLowerCase()) {
    text = digits;
  } else if (!isMeasure && letter?.toLowerCase() === "b") {
    text = `${digits} billion`;
  }

  const quantity = read(text, true);
  const value = quantity && convert(quantity, target, unit, text.includes("%"));
  return value !== null && Number.isFinite(value) && value >= 0 ? value : null;
}

/**
 * @param {Quantity} quantity
 * @param {Quantity} target One of the field's unit.
 * @param {string} unit
 * @param {boolean} hasPercent
 */
function convert(quantity, target, unit, hasPercent) {
  if (quantity.bytes === 0 && quantity.seconds === 0) {
    return unit === "%" && hasPercent ? quantity.value * 100 : quantity.value;
  }

  if (quantity.bytes !== target.bytes) {
    return null;
  }

  if (quantity.seconds === target.seconds) {
    return quantity.value / target.value;
  }

  // "3 GB" answers "TB a day", too.
  const size = quantity.seconds === 0 ? read(`1 ${unit.split(/[ /]/)[0]}`, false) : null;
  return size && quantity.value / size.value;
}

/** @param {number} value */
export function format(value) {
  if (value >= 1e15) {
    return value.toExponential(2); // The compact notation ends at trillions.
  }

  const notation = value >= 1e6 ? "compact" : "standard";
  return value.toLocaleString("en-US", { notation, compactDisplay: "long", maximumSignificantDigits: 3 });
}
