import assert from "node:assert/strict";
import { test } from "node:test";

let recognition;
globalThis.window = globalThis;
globalThis.SpeechRecognition = class { start() { recognition = this; } };
Object.defineProperty(globalThis, "navigator", { value: { languages: ["en-US"], userAgent: "" } });

const { BrowserEar } = await import("../../wwwroot/interviews/speech/browser-ear.js");

test("recognition that is turned off is not reported as an outage", () => {
  const failures = [];
  new BrowserEar({ failed: (reason) => failures.push(reason) }).start();

  recognition.onerror({ error: "service-not-allowed" });

  assert.deepEqual(failures, ["disabled"]);
});
