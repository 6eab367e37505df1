import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { calculate, format } from "../../wwwroot/interviews/solo/estimate.js";

const round = (value) => value && Number(value.toPrecision(3));

const cases = [
  ["6M / day", "a second", 69.4],
  ["6 mil daily", "a second", 69.4],
  ["6M / 86,400 = 70", "a second", 70],
  ["about 4.2k", "a second", 4200],
  ["4,200 reads per second", "a second", 4200],
  ["2/s", "a minute", 120],
  ["2/s", "an hour", 7200],
  ["2/s", "a day", 173_000],
  ["6M * 365 * 10", "links", 21.9e9],
  ["22 b", "links", 22e9],
  ["22B", "links", 22e9],
  ["11,000 GB", "TB", 11],
  ["11T", "TB", 11],
  ["3 terabytes", "GB", 3000],
  ["1M * 100 bytes", "MB", 100],
  ["500 TB", "PB", 0.5],
  ["3 GB", "TB a day", 0.003],
  ["1 MB/s", "GB a day", 86.4],
  ["1 TB/s", "PB a day", 86.4],
  ["86.4 TB / day", "GB a second", 1],
  ["1 Gbps", "MB a second", 125],
  ["1 GB/s", "Gbit a second", 8],
  ["500 Gbit/s", "Tbit a second", 0.5],
  ["600 / minute", "tokens a second", 10],
  ["20 TB / 125 MB/s", "days", 1.85],
  ["90 min", "hours", 1.5],
  ["5m", "minutes", 5],
  ["2 minutes", "seconds", 120],
  ["0.2 s", "ms", 200],
  ["0.05 ms", "µs", 50],
  ["39 percent", "%", 39],
  ["", "TB", null],
  ["lots", "TB", null],
  ["100-50", "a second", null],
  ["5 to 10 TB", "TB", null],
  ["5 GB", "a second", null],
  ["1 / 0", "links", null],
  ["-5", "links", null],
];

for (const [typed, unit, expected] of cases) {
  test(`"${typed}" in a field for "${unit}" is ${expected ?? "not read"}`, () =>
    assert.equal(round(calculate(typed, unit)), expected));
}

test("every unit in the content takes a number, a formula, and a number with that unit", () => {
  const folder = new URL("../../content/interviewer/answers/", import.meta.url);
  const scripts = readdirSync(folder).map((file) => readFileSync(new URL(file, folder), "utf8")).join("\n");
  const units = new Set([...scripts.matchAll(/^(?: +| +- \{ of: .*)unit: "?([^",}\r\n]+)/gm)].map((match) => match[1]));

  const misread = [...units].filter((unit) =>
    ["12", "3 * 4", `12 ${unit}`].some((typed) => round(calculate(typed, unit)) !== 12));

  assert.ok(units.size > 30);
  assert.deepEqual(misread, []);
});

test("a result has three digits, and words from a million on", () =>
  assert.deepEqual([69.444, 4166.7, 21.9e9].map(format), ["69.4", "4,170", "21.9 billion"]));
