// The frames of `renderGif`, and the size of its files. The browser's tests decode the pixels.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

export const name = "gifs";

const example = (figure) => readFileSync(new URL(`../../../examples/figures/${figure}.logarium`, import.meta.url));

/** The sum of the delays in the graphic control extensions. */
function seconds(gif) {
  const delays = Buffer.from(gif).toString("hex").matchAll(/21f90405(....)00002c/g);
  return [...delays].reduce((sum, [, delay]) => sum + Buffer.from(delay, "hex").readUInt16LE() / 100, 0);
}

export async function run(t) {
  const { default: init, renderGif, renderLesson } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();
  const film = (input, options) => {
    const frames = [];
    const gif = renderGif(input, (svg) => ({ width: 1, height: 1, data: Uint8Array.of(frames.push(svg), 0, 0, 255) }), options);
    assert.ok(new Set(frames).size > 10, `${frames.length} frames`);
    assert.equal(new Set(frames.map((svg) => /viewBox="0 0 800 [^"]*"/.exec(svg)[0])).size, 1);
    return { frames, gif };
  };

  await t.test("the example figures move, and end on their still pictures", () => {
    for (const figure of ["keys", "transaction", "rebalance"].map(example)) {
      assert.equal(film(figure, { height: 440 }).frames.at(-1), renderLesson(figure, { width: 800, height: 440 }));
    }
  });

  await t.test("text=large scales every frame and the still picture, within the size that was asked for", () => {
    const figure = "topic text=large\ntopic orders partitions=2\np send orders alice\n2s p send orders bob\n4s p send orders carol\ncaption Three records.";
    const smallest = (svg) => Math.min(...[...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Math.round(size)));
    const still = renderLesson(figure, { width: 800, height: 600 });
    assert.match(still, /viewBox="0 0 800 600"/);
    assert.equal(film(figure, { height: 600 }).frames.at(-1), still);
    assert.deepEqual([still, renderLesson(figure), renderLesson("sketch text=large\nbox app \"App\""), renderLesson(figure, { width: 400 })].map(smallest), [20, 20, 18, 17]);
  });

  await t.test("a figure without actions goes through its switch, and back to its still picture", () => {
    const { frames } = film("group\ntopic orders partitions=3\ngroup members=1 | 2");
    const hasSecondMember = frames.map((svg) => svg.includes("consumer-2"));
    assert.deepEqual([hasSecondMember[0], hasSecondMember.includes(true), hasSecondMember.at(-1)], [false, true, false]);
  });

  await t.test("a lesson plays up to a step, without controls", () => {
    const { frames } = film(readFileSync(`${t.dist}/lessons/crash-anywhere.toml`), { step: "too-early" });
    assert.doesNotMatch(frames.join(), /data-id="(bolt|grip):|>Crash here</);
  });

  await t.test("busy frames are left out to keep the size, and the duration stays", () => {
    const noise = (svg) => createHash("shake128", { outputLength: 4 * 80 * 80 }).update(svg).digest().map((byte) => byte & 0xc0);
    const gif = renderGif(example("transaction"), (svg) => ({ width: 80, height: 80, data: noise(svg) }));
    assert.equal(seconds(gif).toFixed(2), seconds(film(example("transaction")).gif).toFixed(2));
    assert.ok(gif.length < 20_000 * seconds(gif), `${gif.length} bytes`);
  });

  await t.test("a rasterizer can cancel, and wrong pixels are refused", () => {
    assert.throws(() => renderGif(example("keys"), () => assert.fail("enough")), /enough/);
    assert.throws(() => renderGif(example("keys"), () => ({ width: 2, height: 2, data: new Uint8Array(4) })), /four bytes/);
  });
}
