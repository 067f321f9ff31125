import { execFile } from "node:child_process";
import { chmodSync, chownSync, copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import type { Page } from "@playwright/test";
import type { DrillPage } from "#core/restore/drills/contract.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { stored, take, takeInDialog } from "./support/acts.ts";
import { startDemo } from "./support/demo.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

const run = promisify(execFile);
/** A command that hangs fails with its name. The test's own timeout wouldn't say where it waited. */
const timeLimit = { timeout: 300_000, killSignal: "SIGKILL" } as const;
/** `nobody` on most systems. Only root can start a process as another user. */
const nobody = process.getuid?.() === 0 ? 65_534 : undefined;

let folder: string;
let packageFile: string;

test.beforeAll(async () => {
  test.setTimeout(900_000);
  folder = makeTempFolder("snapkeep-installed-");
  chmodSync(folder, 0o755);
  const { stdout } = await run("npm", ["pack", "--silent", "--pack-destination", folder]);
  packageFile = path.join(folder, stdout.trim().split("\n").at(-1) ?? "");
});
test.afterAll(() => removeTempFolder(folder));

/** Installs the package offline, as an unprivileged user. */
async function installInto(name: string) {
  const home = path.join(folder, name);
  const consul = path.join(home, "consul");
  mkdirSync(home);
  copyFileSync(process.env.CONSUL_BIN ?? "consul", consul);
  if (nobody !== undefined) chownSync(home, nobody, nobody);
  const as = nobody === undefined ? {} : { uid: nobody, gid: nobody };
  const env = { NODE_ENV: "production" as const, PATH: process.env.PATH ?? "", HOME: home };
  await run("npm", ["install", "--offline", "--no-audit", "--no-fund", packageFile], {
    ...as,
    ...timeLimit,
    cwd: home,
    env,
  });
  const command = path.join(home, "node_modules", ".bin", "snapkeep");
  const installed = { ...as, ...timeLimit, cwd: home, env: { ...env, CONSUL_BIN: consul } };
  return { home, consul, command, installed };
}

test("the package's demo plays its week, and alerts about the lost folder", { tag: "@long" }, async () => {
  test.slow();
  const { command, installed } = await installInto("demo-home");
  const demo = await startDemo({ ...installed, timeout: 0 }, [command, "demo"]);
  await expect.poll(demo.output).toContain("Alert: dc1 is missing 30 keys.");
  await demo.stop();
});

test("the npm package, installed offline by an unprivileged user, takes and drills snapshots, even while npm replaces it", async ({
  browser,
  world,
}) => {
  test.slow();
  const { home, consul, command, installed } = await installInto("home");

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

  const head = (await run("git", ["rev-parse", "--short=12", "HEAD"])).stdout.trim();
  expect((await run(command, ["--version"], installed)).stdout).toContain(`+${head}`);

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
  }
});

test("the package runs without npm, and restores a snapshot after a restart", async ({ browser }) => {
  test.slow();
  await run("tar", ["-xzf", packageFile, "-C", folder]);
  const modules = path.join(folder, "package/dist/app/node_modules");
  expect(readdirSync(path.join(modules, "better-sqlite3/prebuilds")).sort()).toEqual(
    ["darwin", "linux", "linuxmusl"].flatMap((system) => [`${system}-arm64.node`, `${system}-x64.node`]),
  );

  const consul = await startConsulServer();
  const snapkeep = await startSnapkeep(
    { PATH: folder, CONSUL_HTTP_ADDR: consul.server.httpAddress },
    undefined,
    {
      args: [path.join(folder, "package/scripts/snapkeep.mjs"), "serve"],
    },
  );
  const page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) });
  try {
    await writeKey(consul.target(), "config/port", "8080");
    const id = await take(page, { datacenter: "dc1" });
    await writeKey(consul.target(), "config/port", "a mistake");
    await snapkeep.restart();
    await restoreEverything(page, id);
    expect(await readKey(consul.target(), "config/port")).toBe("8080");
  } finally {
    await page.close();
    await Promise.all([snapkeep.stop(), consul.stop()]);
  }
});

async function restoreEverything(page: Page, snapshotId: string): Promise<void> {
  await page.goto(`/snapshots/${snapshotId}`);
  await page.getByRole("link", { name: "Restore everything…" }).click();
  await page.getByLabel("Reason").fill("undo a mistake");
  await page.getByLabel("Type dc1 to confirm").fill("dc1");
  await page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox").click();
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();
  await expect(page.getByRole("region", { name: "Result" }).getByRole("heading")).toHaveText(
    /^dc1 was restored to /,
  );
}
