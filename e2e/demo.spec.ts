import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { minuteMs } from "#core/kernel/durations.ts";
import { registerChild } from "#testing/leftovers.ts";
import { waitFor } from "#testing/wait-for.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";

const program = fileURLToPath(new URL("../scripts/demo.mjs", import.meta.url));

test("the demo has something to show, and each thing to try works", async ({ browser }) => {
  const demo = spawn(process.execPath, [program], { stdio: ["ignore", "pipe", "pipe"] });
  registerChild(demo);
  let said = "";
  for (const stream of [demo.stdout, demo.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      said += text;
    });
  const saidAs = (pattern: RegExp) =>
    waitFor(`the demo to say ${pattern}`, async () => pattern.exec(said)?.[1] ?? null, {
      timeoutMs: 2 * minuteMs,
    });
  const baseURL = await saidAs(/Address\s+(http\S+)/);
  const password = await saidAs(/Password\s+(\S+)/);
  const context = await browser.newContext({ baseURL });
  const page = await context.newPage();
  const errors = watchConsole(page);
  await page.goto("/sign-in");
  await page.getByLabel("Username").fill("admin");
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  const tryIt = page.getByRole("region", { name: "Try it" });
  await expect(tryIt).toBeVisible();
  await saidAs(/(dc1 now has a past)/);

  await tryIt.getByRole("link", { name: "Find what was deleted" }).click();
  await expect(page.getByRole("region", { name: "Summary" })).toContainText("payments/gateway/");
  await page.getByRole("button", { name: "Restore keys…" }).click();
  await page.getByRole("button", { name: "Review changes" }).click();
  await expect(page.getByRole("heading", { name: "12 keys to create" })).toBeVisible();
  await page.getByLabel("Reason").fill("trying it");
  await page.getByRole("button", { name: "Restore 12 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "12 keys restored in dc1" })).toBeVisible();
  await page.goto("/");
  await tryIt.getByRole("link", { name: "Restore all of dc1" }).click();
  await page.locator('a[href^="/restores/new?snapshot="]').first().click();
  await page.waitForURL(/preflight=p-/);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await page.getByLabel("Reason").fill("trying it");
  await page.getByLabel(/^Type .* to confirm$/).fill("dc1");
  for (const box of await page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox").all())
    await box.check();
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();
  await expect(page.getByRole("heading", { name: /^dc1 was restored to / })).toBeVisible();
  await page.goto("/");
  await tryIt.getByRole("link", { name: "See the proof" }).click();
  await expect(page.getByText("Passed").first()).toBeVisible();

  await page.goto("/");
  const command = await tryIt.getByText(/^\$ kill/).textContent();
  for (const pid of command?.match(/\d+/g) ?? []) process.kill(Number(pid));
  await expect(page.getByText("dc1 has no leader").first()).toBeVisible();
  expect(errors).toEqual([]);
  await context.close();
  demo.kill("SIGINT");
});
