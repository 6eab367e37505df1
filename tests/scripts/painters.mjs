// The app computes the scenarios' pictures, so PainterTests.cs runs this file. STILLS is the path of their JSON.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const stills = JSON.parse(readFileSync(process.env.STILLS, "utf8"));
const screens = { phone: { w: 340, h: 260, small: true }, desktop: { w: 1170, h: 340, small: false } };
const frameCount = 21;

// JSON would turn these numbers into null.
const markNonFinite = (_, value) => typeof value === "number" && !Number.isFinite(value) ? "NaN" : value;

for (const [url, { picture }] of Object.entries(stills)) {
  for (const [screen, size] of Object.entries(screens)) {
    test(`${url} can be drawn from start to end on a ${screen}`, async () => {
      const { draw } = await import(`../../wwwroot/simulations/stage/${picture.kind}.js`);

      const frames = Array.from({ length: frameCount }, (_, index) => {
        const time = picture.begin + (picture.end - picture.begin) * index / (frameCount - 1);
        const view = { ...size, since: picture.begin, id: "test", isMoving: index % 2 === 1 };
        return JSON.stringify(draw(picture, time, view), markNonFinite);
      });

      frames.forEach((frame) => assert.doesNotMatch(frame, /NaN|undefined/));
      if (picture.kind === "race") {
        assert.match(frames[0], /SELECT|INSERT/); // This painter draws only thumbnails.
      } else {
        assert.ok(new Set(frames).size >= 4, "The picture should change over time.");
      }
    });
  }
}
