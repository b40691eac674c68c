// The terminal: tabs with running clients, long commands, the keyboard, and the files.
import { expect, test } from "../fixtures.mjs";
import { SHOP, openTerminal } from "../playground_page.mjs";

const SERVER = "--bootstrap-server localhost:9092";

/** Opens the playground's terminal. */
async function open(page) {
  await page.goto(SHOP);
  await openTerminal(page);
  const terminal = page.getByRole("region", { name: "Terminal", exact: true });
  const line = terminal.getByLabel("Command line");
  const enter = async (text) => {
    await line.fill(text);
    await line.press("Enter");
  };
  const button = (name) => terminal.getByRole("button", { name });
  return { terminal, line, enter, button, screen: terminal.getByRole("log") };
}

test("three consumers in tabs form a group, and Ctrl+C leaves it", { tag: "@engine" }, async ({ page, axe }) => {
  const { line, enter, button, screen } = await open(page);
  for (const tab of [1, 2, 3]) {
    await enter(`kafka-console-consumer.sh ${SERVER} --topic orders --group tabs`);
    await button("New tab").press("Enter");
    await expect(button(`Tab ${tab}, running console-consumer`)).toBeVisible();
    await expect(line).toBeFocused();
  }
  const members = `sleep 6; echo partitions: $(kafka-consumer-groups.sh ${SERVER} --describe --group tabs --members | awk '/console/ {print $NF}' | sort)`;
  await enter(members);
  await expect(screen).toContainText("partitions: 1 1 2");
  await axe();

  await button("Tab 1").click();
  await line.press("Control+c");
  await expect(screen).toContainText(/Processed a total of \d+ messages/);
  await enter(members);
  await expect(screen).toContainText("partitions: 2 2");
  await button("Close tab 1").click();
  await expect(button("Tab 2, running")).toHaveAttribute("aria-pressed", "true");
});

test("a long command shows its progress and can be stopped on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 700 });
  const { terminal, enter, button, screen } = await open(page);
  await enter("sleep 29d; echo $((6 * 7)) slept");
  await expect(terminal.getByRole("progressbar", { name: "Sleeping" })).toBeVisible();
  await button("Stop").click();
  await enter("echo status $?");
  await expect(screen).toContainText("status 130");
  await expect(screen).not.toContainText("42 slept");
});

test("the command line completes, recalls, feeds a producer and uses the files", async ({ page }) => {
  const { terminal, line, enter, button, screen } = await open(page);
  await line.fill("kafka-console-p");
  await line.press("Tab");
  await expect(line).toHaveValue("kafka-console-producer.sh ");
  await enter(`kafka-console-producer.sh ${SERVER} --topic typed`);
  await expect(line).toHaveAttribute("placeholder", "Type a line and press Enter");
  await enter("it's a record");
  await line.press("Control+d");
  await enter(`kcat -b localhost -C -t typed -e -q | tr a-z A-Z`);
  await expect(screen).toContainText("IT'S A RECORD");
  await line.press("ArrowUp");
  await line.press("ArrowUp");
  await expect(line).toHaveValue(/--topic typed$/);
  await line.press("Escape");
  await line.press("Tab");
  await expect(line).not.toBeFocused();

  await button("Files").click();
  await button("New file").click();
  await button("Fill in the current replicas").click();
  await expect(terminal.getByLabel("Content of plan.json")).toHaveValue(/"topic":"orders"/);
  await line.fill(`kafka-reassign-partitions.sh ${SERVER} --verify --reassignment-json-file pl`);
  await line.press("Tab");
  await line.press("Enter");
  await expect(screen).toContainText("Reassignment of partition orders-0 is completed.");
});
