// A link that cannot replay exactly shows a notice, and one that does not fit shows an error that names the cause.
import { expect, test } from "../fixtures.mjs";
import { seal } from "../links.mjs";

const scenario = { name: "grow-the-topic" };

test("the playground says why a link may replay differently", async ({ page }) => {
  const command = { do: "create_partitions", topic: "events", partitions: 6 };
  const commands = [{ moment: { time: 2200, entries: 500 }, command }];
  await page.goto(`#/s/${seal(2, { engine: 0, scenario, scenario_hash: 1, commands, moment: { time: 3000 } })}`);
  const notices = page.getByRole("status").filter({ hasText: "placed by time" });
  await expect(notices).toContainText("saved with version 0 of the simulation engine");
  await expect(notices).toContainText('The scenario "grow-the-topic" has changed');
});

test("a lesson link names the setting that does not fit", async ({ page }) => {
  const cases = [
    [{ settings: { "client.gone": "java" } }, 'setting "client.gone"'],
    [{ settings: { "choice.renamed": "x" } }, 'setting "choice.renamed"'],
    [{ settings: { cleint: "java" } }, '"cleint" is not a setting'],
  ];
  for (const [fields, message] of cases) {
    await page.goto(`#/s/${seal(1, { scenario, lesson: "grow-the-topic", ...fields })}`);
    await expect(page.getByRole("alert").filter({ hasText: message })).toBeVisible();
  }
});

test("the sizing lab reopens its own link, and names a value that it cannot read", async ({ page }) => {
  const answer = page.getByRole("region", { name: "The answer" });
  await page.goto("#/size?peak=10000&produce=100&consume=50&growth=2");
  await expect(answer).toContainText("400 partitions");
  const peak = page.getByLabel("Peak throughput");
  await peak.fill("5 000 MB/s");
  await peak.press("Enter");
  await expect(answer).toContainText("200 partitions");
  await page.reload();
  await expect(answer).toContainText("200 partitions");
  await page.goto("#/size?peak=sixty");
  await expect(page.getByRole("status").filter({ hasText: '"sixty" is not a number' })).toBeVisible();
  await expect(peak).toHaveValue("60");
});

test("the model page lists consumer groups as simulated", async ({ page }) => {
  await page.goto("#/model");
  const listAfter = (heading) => page.locator(`h2:text-is("${heading}") + ul`);
  await expect(listAfter("What is simulated")).toContainText("Consumer groups");
  await page.getByRole("link", { name: "Differences from Kafka" }).click();
  await expect(page.getByRole("heading", { name: /^Not simulated/ })).toBeVisible();
});

test("the model page states the tolerances and what a searched pass means", async ({ page }) => {
  await page.goto("#/model");
  const list = page.locator('h2:text-is("When a run matches a recording") + ul');
  await expect(list).toContainText("may differ by one second");
  await expect(list).toContainText("the simulation can reproduce what Kafka did");
});
