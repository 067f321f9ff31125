import { execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { minuteMs } from "#core/kernel/durations.ts";
import { registerChild } from "#testing/leftovers.ts";
import { waitFor } from "#testing/wait-for.ts";
import { applyPlan } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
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
  const address = await saidAs(/Address\s+(http\S+)/);
  const password = await saidAs(/Password\s+(\S+)/);
  const folder = await saidAs(/Data\s+(.+) \(deleted/);
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const errors = watchConsole(page);
  await page.goto(address);
  await page.getByLabel("Username").fill("admin");
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  const tryIt = page.getByRole("region", { name: "Try it" });
  const { headline, verdict, facts, picked, steps } = partsOf(page);
  const commandOf = async (program: string) =>
    (await tryIt.getByText(`$ ${program}`).textContent())?.slice(2) ?? "";
  await expect(tryIt).toBeInViewport({ ratio: 1 });
  await expect(facts).toContainText("Restore proven");
  const cookies = (await context.cookies()).map(({ name }) => name);
  expect(cookies.filter((name) => name.includes("session"))).toEqual(["snapkeep-demo.session_token"]);
  expect(await (await page.request.get(new URL("/api/v1/clusters", address).href)).json()).toMatchObject({
    clusters: [{ id: "c-environment", name: "demo", objectiveFollows: true }],
  });

  execSync(await commandOf("curl -X DELETE"), { stdio: "ignore" });
  await expect(headline).toContainText("dc1 lost payments/routes/");
  await verdict.getByRole("button", { name: "Restore 30 keys…" }).click();
  await applyPlan(page, "30 keys");
  await page.goto(address);
  await picked.getByRole("link", { name: "Restore everything…" }).click();
  await page.waitForURL(/preflight=p-/);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await page.getByLabel("Reason").fill("trying it");
  await page.getByLabel(/^Type .* to confirm$/).fill("dc1");
  for (const box of await page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox").all())
    await box.check();
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();
  await expect(page.getByRole("heading", { name: /^dc1 was restored to / })).toBeVisible();
  await page.goto(address);
  await tryIt.getByRole("link", { name: "drill" }).click();
  await expect(page.getByText("Passed").first()).toBeVisible();

  await page.goto(address);
  execSync(await commandOf("curl -o"), { cwd: dirname(folder), stdio: "ignore" });
  await tryIt.getByRole("link", { name: "history" }).click();
  await expect(page.getByRole("row").filter({ hasText: "From a follower" })).toBeVisible();
  await page.goto(address);
  await tryIt.getByRole("link", { name: "upload it" }).click();
  const upload = page.getByRole("dialog");
  await upload.locator("input[type=file]").setInputFiles(join(dirname(folder), "demo.snap"));
  await upload.getByRole("button", { name: /^Upload/ }).click();
  await expect(upload).toContainText(/verified/i);
  await page.goto(address);
  await tryIt.getByRole("link", { name: "audit log" }).click();
  await expect(page.getByRole("row").filter({ hasText: "admin uploaded" })).toBeVisible();

  await page.goto(address);
  execSync(await commandOf("kill"));
  await expect(headline).toContainText("dc1 has no leader");
  await expect(steps).toBeVisible();
  expect(errors).toEqual([]);
  await context.close();
  expect(existsSync(folder)).toBe(true);
  demo.kill("SIGINT");
  await once(demo, "exit");
  expect(existsSync(folder)).toBe(false);
});
