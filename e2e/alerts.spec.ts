import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { ChannelList } from "#core/monitoring/alerts/contract.ts";
import { everyWidth, expectGoodLooks } from "./support/accessible.ts";
import { send, stored } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";

test("a channel is added, tested, shown with its error, and removed", async ({ page }) => {
  let status = 200;
  const received: string[] = [];
  const receiver = createServer(async (req, res) => {
    let text = "";
    for await (const piece of req) text += String(piece);
    received.push(text);
    res.writeHead(status).end();
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/hook`;
  try {
    await page.goto("/alerts");
    await expect(page.getByText("No notification channels")).toBeVisible();
    await page.getByRole("button", { name: "Add notification channel…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("combobox", { name: "Type" }).click();
    await page.getByRole("option", { name: "Slack" }).click();
    await expect(dialog.getByLabel("Name", { exact: true })).toHaveValue("Slack");
    await dialog.getByLabel("Name", { exact: true }).fill("on call");
    await dialog.getByLabel("URL").fill("no address");
    const saveAndTest = dialog.getByRole("button", { name: "Save and test" });
    await saveAndTest.click();
    await expect(dialog.getByText("Enter a URL that starts with https://")).toBeVisible();
    await dialog.getByLabel("URL").fill(url);
    await dialog.getByRole("button", { name: "Test", exact: true }).click();
    await expect(dialog.getByText("Test notification delivered.")).toBeVisible();
    expect(JSON.parse(received.pop() ?? "").text).toContain("Test notification for on call");
    status = 404;
    await saveAndTest.click();
    await expect(dialog.getByText("The channel was saved, but its test failed.")).toBeVisible();
    status = 200;
    await saveAndTest.click();
    await expect(page.getByText("Channel saved, and test notification delivered.")).toBeVisible();
    const saved = await stored<ChannelList>(page, "/api/v1/alerts/channels");
    expect(saved.channels).toMatchObject([{ last: { state: "sent" } }]);
    const channels = page.getByRole("list", { name: "Notification channels" });
    await expect(channels).toContainText(new URL(url).host);
    await expect(channels).not.toContainText("/hook");

    const choose = async (item: string) => {
      await page.getByRole("button", { name: "Actions for on call" }).click();
      await page.getByRole("menuitem", { name: item }).click();
    };
    const test = channels.getByRole("button", { name: "Test on call" });
    received.length = 0;
    await test.click();
    await expect(page.getByText("Test notification delivered.", { exact: true })).toBeVisible();
    expect(received.join()).toContain("Test notification for on call, sent by ops-primary.");
    await expectGoodLooks(page, "alerts with a channel", everyWidth);
    await page.setViewportSize({ width: 1440, height: 900 });
    status = 404;
    await test.click();
    await expect(page.getByText(/it responded with 404/).first()).toBeVisible();
    await choose("Remove…");
    await dialog.getByRole("button", { name: "Remove on call" }).click();
    await expect(page.getByText("No notification channels")).toBeVisible();
  } finally {
    receiver.close();
  }
});

test("changing one setting of a mail channel keeps the others, and only requires the password", async ({
  page,
}) => {
  await page.goto("/alerts");
  await page.getByRole("button", { name: "Add notification channel…" }).click();
  const dialog = page.getByRole("dialog");
  const save = dialog.getByRole("button", { name: "Save" });
  await dialog.getByLabel("Name", { exact: true }).fill("mail");
  await dialog.getByLabel("SMTP server").fill("smtp.example.com");
  await dialog.getByLabel("Username").fill("snapkeep");
  await dialog.getByLabel("Password", { exact: false }).first().fill("a password");
  await dialog.getByLabel("From").fill("snapkeep@example.com");
  await dialog.getByLabel("To", { exact: true }).fill("ops@example.com");
  // Turned off, so that nothing is sent to this server.
  await dialog.getByRole("switch", { name: "Enabled" }).click();
  await save.click();
  await expect(page.getByRole("button", { name: "Actions for mail" })).toBeVisible();
  const readSaved = async () => (await stored<ChannelList>(page, "/api/v1/alerts/channels")).channels[0];
  // The dialog has no field for the repetition.
  await send(page, "put", "/alerts/channels", {
    id: (await readSaved())?.id,
    name: "mail",
    enabled: false,
    repeatHours: 6,
  });
  await page.goto("/alerts");

  const choose = async (item: string) => {
    await page.getByRole("button", { name: "Actions for mail" }).click();
    await page.getByRole("menuitem", { name: item }).click();
  };
  await choose("Edit…");
  await expect(dialog.getByLabel("SMTP server")).toHaveValue("smtp.example.com");
  await dialog.getByLabel("To", { exact: true }).fill("new@example.com");
  await expect(dialog.getByText("Enter it again to change these settings.")).toBeVisible();
  await expect(save).toBeDisabled();
  await dialog.getByLabel("Password", { exact: false }).first().fill("a password");
  await save.click();
  const channels = page.getByRole("list", { name: "Notification channels" });
  await expect(channels).toContainText("new@example.com Disabled");
  expect((await readSaved())?.repeatHours).toBe(6);
  await choose("Edit…");
  await expect(dialog.getByLabel("Username")).toHaveValue("snapkeep");
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await choose("Remove…");
  await dialog.getByRole("button", { name: "Remove mail" }).click();
  await expect(page.getByText("No notification channels")).toBeVisible();
});

test("a datacenter is silenced from its page, and the silence is ended on the alerts page", async ({
  page,
}) => {
  await page.goto("/datacenters/c-environment/dc1");
  await partsOf(page).choose("Silence…");
  const dialog = page.getByRole("dialog");
  const silence = dialog.getByRole("button", { name: "Silence", exact: true });
  await expect(silence).toBeDisabled();
  await dialog.getByLabel("Reason").fill("Consul upgrade");
  await silence.click();
  const note = page.getByText(/^Silenced until .+: all alerts of dc1\.$/);
  await expect(note).toBeVisible();

  await page.goto("/alerts");
  await expect(note).toBeVisible();
  await expect(page.getByText("Consul upgrade")).toBeVisible();
  await page.getByRole("button", { name: "End silence" }).click();
  await expect(note).toBeHidden();
});
