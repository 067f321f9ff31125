import { execFile } from "node:child_process";
import { chmodSync, chownSync, copyFileSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import type { DrillPage } from "#core/restore/drills/contract.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { stored, takeInDialog } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

const run = promisify(execFile);
/** `nobody` on most systems. Only root can start a process as another user. */
const nobody = process.getuid?.() === 0 ? 65_534 : undefined;

test("the npm package, installed offline by an unprivileged user, takes and drills snapshots, even while npm replaces it", async ({
  browser,
  world,
}) => {
  // Creating the package may compile a driver.
  test.setTimeout(900_000);
  const folder = makeTempFolder("snapkeep-installed-");
  chmodSync(folder, 0o755);
  const { stdout } = await run("npm", ["pack", "--silent", "--pack-destination", folder]);
  const home = path.join(folder, "home");
  const consul = path.join(folder, "consul");
  mkdirSync(home);
  copyFileSync(process.env.CONSUL_BIN ?? "consul", consul);
  if (nobody !== undefined) chownSync(home, nobody, nobody);
  const as = nobody === undefined ? {} : { uid: nobody, gid: nobody };
  const env = { NODE_ENV: "production" as const, PATH: process.env.PATH ?? "", HOME: home };
  const file = path.join(folder, stdout.trim().split("\n").at(-1) ?? "");
  await run("npm", ["install", "--offline", "--no-audit", "--no-fund", file], { ...as, cwd: home, env });

  // Its SBOM has the packages of the server, the pages and the driver, and none of the tools.
  const sbom = readFileSync(path.join(home, "node_modules/snapkeep/dist/app/sbom.cdx.json"), "utf8");
  const names = (JSON.parse(sbom) as { components: { name: string }[] }).components.map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(["undici", "pg", "@mantine/core", "next", "better-sqlite3"]));
  // Pages run the React inside Next.
  expect(sbom).toContain("pkg:npm/react-server-dom-turbopack@19.");
  // NOTICE has a line for each of them, and for each library inside of them.
  const notice = readFileSync(path.join(home, "node_modules/snapkeep/dist/app/NOTICE"), "utf8");
  const noticed = new Set(notice.split("\n").map((line) => line.split(" ")[0]));
  const listed = [...sbom.matchAll(/"type": "library",\s+"name": "([^"]+)"/g)].map(([, name]) => name);
  expect(listed).toContain("core-js");
  expect(listed.filter((name) => !noticed.has(name))).toEqual([]);
  expect(names.filter((name) => /vitest|playwright|typescript/.test(name))).toEqual([]);

  const command = path.join(home, "node_modules", ".bin", "snapkeep");
  const installed = { ...as, cwd: home, env: { ...env, CONSUL_BIN: consul } };
  const head = (await run("git", ["rev-parse", "--short=12", "HEAD"])).stdout.trim();
  expect((await run(command, ["--version"], installed)).stdout).toContain(`+${head}`);
  const demo = await run(command, ["demo", "--once"], installed);
  expect(demo.stdout).toMatch(/Taking a snapshot of dc2 .* verified/);

  const args = [command, "serve"];
  const snapkeep = await startSnapkeep(
    {
      HOME: home,
      CONSUL_HTTP_ADDR: world.dc1.httpAddress,
      CONSUL_HTTP_TOKEN: world.dc1.token ?? "",
      CONSUL_BIN: consul,
    },
    undefined,
    nobody === undefined ? { args } : { args, uid: nobody },
  );
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  // npm moves the installed version away before it unpacks the next one.
  rmSync(path.join(home, "node_modules"), { recursive: true });
  try {
    const page = await context.newPage();
    const errors = watchConsole(page);
    const id = await takeInDialog(page, { datacenter: "dc1" });
    await page.goto("/manual/alert/no-leader");
    await expect(page.getByRole("heading", { name: "No leader" })).toBeInViewport();
    await page.goto(`/snapshots/${id}#drill`);
    await page.getByRole("button", { name: "Run drill…" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Run drill", exact: true }).click();
    await expect(page.getByText(/^(?:All|[\d,]+ of) [\d,]+ records match/)).toBeVisible();
    const { rows } = await stored<DrillPage>(page, `/api/v1/drills?snapshotId=${id}`);
    expect(rows).toMatchObject([{ state: "passed" }]);
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await snapkeep.stop();
    removeTempFolder(folder);
  }
});
