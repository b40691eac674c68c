// `logarium render` replaces a file that -o does not name only if it wrote that file.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";

export const name = "own pictures";

const article = (key) => `\`\`\`logarium\nkeys ${key}\n\`\`\`\n`.repeat(2);

export async function run({ browser, project, logarium, write, read, test }) {
  const render = (output, ...options) => logarium("render", "two.md", "--width", "320", "-o", output, ...options);
  const bytesOf = (file) => readFileSync(join(project, file));

  for (const [format, type] of [["svg", "image/svg+xml"], ["png", "image/png"], ["gif", "image/gif"]]) {
    await test(`a numbered ${format} is rendered again, unless the user has changed it`, async () => {
      const [output, first, second] = ["fig", "fig-1", "fig-2"].map((name) => `again/${name}.${format}`);
      write("two.md", article("alice"));
      assert.equal(render(output).status, 0);
      const before = bytesOf(first);
      write("two.md", article("bob"));
      assert.equal(render(output).status, 0);
      assert.ok(!bytesOf(first).equals(before));

      const page = await browser.newPage();
      await page.setContent(`<img src="data:${type};base64,${before.toString("base64")}">`);
      assert.ok(await page.locator("img").evaluate((image) => image.naturalWidth), "the stamp leaves the picture valid");
      await page.close();

      const edited = bytesOf(second);
      edited[100] ^= 1;
      write(second, edited);
      write(first, before);
      const { status, stderr } = render(output);
      assert.match(stderr, new RegExp(`Nothing was written.*\n  ${second}\n`));
      assert.deepEqual([status, bytesOf(first).equals(before), bytesOf(second).equals(edited)], [1, true, true]);
    });
  }

  await test("the user's file, folder or link stops the command before anything is written", () => {
    write("mine/file-2.svg", "<svg></svg>");
    mkdirSync(join(project, "mine/folder-2.svg"));
    symlinkSync("../elsewhere.svg", join(project, "mine/link-2.svg"));
    for (const name of ["file", "folder", "link"]) {
      const { status, stderr } = render(`mine/${name}.svg`);
      assert.deepEqual([status, stderr.includes(`mine/${name}-2.svg`)], [1, true]);
    }
    assert.deepEqual([readdirSync(join(project, "mine")).length, existsSync(join(project, "elsewhere.svg"))], [3, false]);
  });

  await test("a file that -o names is replaced, and is then one of render's own", () => {
    assert.equal(render("mine/file-2.svg", "--figure", "2").status, 0);
    assert.match(read("mine/file-2.svg"), /bob/);
    assert.equal(render("mine/file.svg").status, 0);
  });
}
