// The Metrics tab charts Kafka's metrics, and a chart does not depend on how the playhead got there.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, nextButton, openLesson } from "../lesson_page.mjs";

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

test("metrics are charted from the start of the run, and again after going back", async ({ page, axe }) => {
  await openLesson(page, "one-dead-leader?step=expires");
  await page.getByRole("button", { name: "Previous step" }).click();
  await expect(nextButton(page)).toHaveText(/expire/);
  await page.getByRole("button", { name: "Metrics", exact: true }).click();
  const free = page.getByRole("figure", { name: "buffer-available-bytes" });
  await expect(free).toContainText("Peak 4 MiB");
  await expect(free).toContainText("app: 0 B");
  const curve = free.locator(".metric-plot path");
  const drawn = await curve.getAttribute("d");
  await nextButton(page).click();
  await expect(curve).not.toHaveAttribute("d", drawn);
  await page.getByRole("button", { name: "Previous step" }).click();
  await expect(curve).toHaveAttribute("d", drawn);

  await page.getByRole("radio", { name: "Brokers" }).check();
  await expect(page.getByRole("figure", { name: "LeaderCount" })).toContainText("Broker 4: not reporting");
  await axe();
});
