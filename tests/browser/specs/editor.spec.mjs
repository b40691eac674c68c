// The playground's config editor and command picker.
import { expect, test } from "../fixtures.mjs";
import { SHOP, node, useTool } from "../playground_page.mjs";

// Otherwise the playground plays behind the dialogs.
test.use({ reducedMotion: "reduce" });

/** Opens one of the toolbar's dialogs. */
async function open(page, name) {
  await useTool(page, name);
  return page.getByRole("dialog", { name });
}

test.beforeEach(({ page }) => page.goto(SHOP));

test("a topic config is found, validated, set and reset", async ({ page, axe }) => {
  const dialog = await open(page, "Settings");
  await expect(dialog.getByRole("listitem").first()).toContainText("min.insync.replicas");
  await dialog.getByRole("searchbox").fill("retention ms");
  const field = dialog.getByRole("textbox", { name: "retention.ms", exact: true });
  const row = dialog.getByRole("listitem").filter({ has: page.getByText("retention.ms", { exact: true }) });
  await field.fill("soon");
  await field.press("Enter");
  await expect(row.getByRole("alert")).toContainText("Invalid value soon for configuration retention.ms");
  await expect(field).toHaveValue("soon");
  await axe();

  await field.fill("60000");
  await field.press("Enter");
  await expect(row).toContainText("Set here. Default: 604800000");
  await row.getByRole("button", { name: "Reset" }).click();
  await expect(field).toBeFocused();
  await dialog.getByRole("button", { name: "Apply" }).click();
  await expect(row).not.toContainText("Set here");
  await expect(field).toHaveValue("");
});

test("a read-only config is set from the start, and a client restarts with a new one", async ({ page }) => {
  const dialog = await open(page, "Settings");
  const apply = dialog.getByRole("button", { name: "Apply" });
  await dialog.getByRole("combobox", { name: "Configs of" }).selectOption({ label: "All brokers" });
  await dialog.getByRole("textbox", { name: "num.partitions", exact: true }).fill("6");
  await apply.click();
  await expect(dialog.getByRole("alert")).toContainText('Choose "From the start"');
  await dialog.getByRole("radio", { name: "From the start" }).check();
  await apply.click();
  await expect(dialog.getByRole("listitem").first()).toContainText(/num\.partitions.*Set here/);

  await dialog.getByRole("radio", { name: "Now" }).check();
  await dialog.getByRole("combobox", { name: "Configs of" }).selectOption({ label: "Producer web-shop" });
  await dialog.getByRole("combobox", { name: "acks" }).selectOption("1");
  await dialog.getByRole("searchbox").fill("lingr.ms");
  await dialog.getByRole("button", { name: "Add a config" }).click();
  await expect(dialog).toContainText("Did you mean linger.ms?");
  await apply.click();
  await dialog.getByRole("searchbox").fill("enable.idempotence");
  await expect(dialog).toContainText("Chosen by the client: false");
});

test("a command runs by keyboard, and a refused one keeps its form", async ({ page, axe }) => {
  let dialog = await open(page, "Commands");
  await dialog.getByRole("searchbox").fill("create topic");
  await axe();
  await dialog.getByRole("searchbox").press("Enter");
  await expect(dialog.getByRole("textbox", { name: "Name" })).toBeFocused();
  await dialog.getByRole("textbox", { name: "Name" }).fill("payments");
  const factor = dialog.getByRole("textbox", { name: "Replication factor" });
  await factor.fill("many");
  await factor.press("Enter");
  await expect(factor).toHaveAccessibleDescription('"many" is not a whole number.');
  await factor.fill("5");
  await factor.press("Enter");
  await expect(dialog.getByRole("alert")).toContainText("InvalidReplicationFactorException");
  await axe();
  await factor.fill("2");
  await factor.press("Enter");
  await expect(dialog).toBeHidden();
  await expect(node(page, "topic:payments")).toBeAttached();

  dialog = await open(page, "Commands");
  await dialog.getByRole("button", { name: "Delete a topic" }).click();
  await dialog.getByRole("combobox", { name: "Topic" }).selectOption("payments");
  await dialog.getByRole("button", { name: "Edit as JSON" }).click();
  const json = dialog.getByRole("textbox", { name: "Command as JSON" });
  await expect(json).toHaveValue(/"topic": "payments"/);
  await json.fill('{ "do": "kill_broker", "broker": 2 }');
  await dialog.getByRole("button", { name: "Run" }).click();
  await expect(dialog).toBeHidden();

  dialog = await open(page, "Commands");
  await dialog.getByRole("button", { name: "Start a broker" }).click();
  await expect(dialog.getByRole("combobox", { name: "Broker" })).toHaveValue("2");
});

const fastTest = test.extend({ frames: "fast" });

fastTest("an open form lists a topic that is created meanwhile, and keeps its choice", async ({ page }) => {
  await expect(node(page, "topic:orders")).toBeAttached();
  await page.getByRole("slider").press("Home");
  const dialog = await open(page, "Commands");
  await dialog.getByRole("button", { name: "Delete a topic" }).click();
  const topic = dialog.getByRole("combobox", { name: "Topic" });
  await expect(topic).not.toContainText("__consumer_offsets");
  // The button is behind the dialog.
  await page.locator(".time-play").dispatchEvent("click");
  await expect(topic).toContainText("__consumer_offsets");
  await expect(topic).toHaveValue("orders");
});
