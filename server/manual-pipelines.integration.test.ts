import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { isInFolders } from "#core/kernel/consul/key-folders.ts";
import { createTokenInProcess } from "#testing/command-in-process.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import {
  type FolderValues,
  folder,
  openRunnerFixture,
  type RunnerFixture,
  readFolderExamples,
  sharedFolder,
} from "#testing/fixtures/runner-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { isSoaking } from "#testing/seed.ts";
import { waitFor } from "#testing/wait-for.ts";

let runner: RunnerFixture;
let good: FolderValues;
let versionCount = 0;
function createVersion(): string {
  versionCount += 1;
  return `v${versionCount}`;
}
async function reset(): Promise<void> {
  await runner.reset(createVersion());
  good = await runner.read();
}
beforeAll(async () => {
  runner = await openRunnerFixture();
});
beforeEach(reset);
afterAll(() => runner?.close());

/** The shell lines between two lines of a pipeline. */
function readLines(yaml: string, from: string, until?: string): string {
  const [, rest = ""] = yaml.split(from);
  const lines = (until === undefined ? rest : (rest.split(until)[0] ?? "")).split("\n");
  return `set -e\n${lines.map((line) => line.replace(/^ *(- )?(run: )?/, "")).join("\n")}`;
}
const [rollbackScript = ""] = readFolderExamples("In a CI system");
const [github = "", gitlab = ""] = readFolderExamples("In a CI system", "yaml");
const [githubDeployJob = "", githubRollbackJob = ""] = github.split("\n  rollback:\n");
const systems = {
  "GitHub Actions": {
    deploy: readLines(githubDeployJob, "run: |"),
    after: readLines(githubRollbackJob || githubDeployJob, "actions/checkout@v7"),
    isAfterSuccess: false,
    // A job's processes only end with the job.
    endsProcesses: githubRollbackJob.includes("if: always() && needs.deploy.result != 'success'"),
  },
  GitLab: {
    deploy: readLines(gitlab, "  script:", "  after_script:"),
    after: readLines(gitlab, "after_script:"),
    isAfterSuccess: true,
    endsProcesses: true,
  },
};

describe.each(Object.entries(systems))("the manual's pipeline for %s", (_, system) => {
  it("reverts a cancelled deploy, prints the command for a dead runner, and keeps a good deploy in a retry", async () => {
    async function runAttempt(SMOKE: string, { isRunnerDead = false } = {}) {
      const cwd = await runner.checkOut();
      const GITHUB_OUTPUT = path.join(cwd, "output");
      const env = { SMOKE, VERSION: createVersion(), GITHUB_OUTPUT };
      const job = runner.start(system.deploy, { cwd, env });
      onTestFinished(job.killGroup);
      await waitFor("the deploy", async () => (await runner.read())[`added-${env.VERSION}`] ?? null);
      if (SMOKE === "cancelled") await job.killShell();
      if (SMOKE === "cancelled" && system.endsProcesses) job.killGroup();
      const { code, out } = await job.ended;
      if (!isRunnerDead && (code !== 0 || system.isAfterSuccess)) {
        const SNAPSHOT = existsSync(GITHUB_OUTPUT)
          ? readFileSync(GITHUB_OUTPUT, "utf8").trim().replace("id=", "")
          : "";
        const after = await runner.start(system.after, { cwd, env: { SNAPSHOT } }).ended;
        expect(after.code, after.errors).toBe(0);
      }
      return { values: await runner.read(), command: /\.\/rollback s-\w+/.exec(out)?.[0] ?? "false" };
    }
    expect((await runAttempt("cancelled")).values).toEqual(good);
    const dead = await runAttempt("cancelled", { isRunnerDead: true });
    expect(dead.values).not.toEqual(good);
    expect((await runner.start(dead.command).ended).code).toBe(0);
    expect(await runner.read()).toEqual(good);
    const { values: deployed } = await runAttempt("passes");
    expect(deployed.version).toBe(`v${versionCount}`);
    expect((await runAttempt("fails")).values).toEqual(deployed);
  });
});

describe("the manual's two curl calls", () => {
  const [script = ""] = readFolderExamples("With curl");
  const run = (SMOKE: string) => runner.start(script, { env: { SMOKE, VERSION: createVersion() } }).ended;

  it("revert a failed deploy, and leave a good one", async () => {
    expect(await run("fails")).toMatchObject({
      code: 1,
      out: expect.stringContaining("reverted"),
      errors: "",
    });
    expect(await runner.read()).toEqual(good);
    expect(await run("passes")).toMatchObject({ code: 0, errors: "" });
    expect((await runner.read()).version).toBe(`v${versionCount}`);
  });

  it("try again after a proxy's error page", async () => {
    const gateway = await startFaultProxy({ target: runner.server.origin });
    onTestFinished(() => gateway.stop());
    await gateway.use(
      { kind: "answer-at-once", status: 502, text: "<html>Bad Gateway</html>" },
      { times: 1 },
    );
    const env = { SMOKE: "fails", VERSION: createVersion(), SNAPKEEP_ADDR: gateway.address };
    expect((await runner.start(script, { env }).ended).out).toContain("reverted");
  });

  it("repeat a revert that an outage has kept from writing, but not one to an age", async () => {
    const startOutage = () =>
      runner.proxy.use(
        { kind: "answer-at-once", status: 500, text: "rpc error: connection refused" },
        { path: /^\/v1\/kv\/.*recurse/, times: 1 },
      );
    await startOutage();
    expect(await run("fails")).toMatchObject({ out: expect.stringContaining("reverted") });
    expect(await runner.read()).toEqual(good);
    await startOutage();
    const toAge = script.replace(`"'"$id"'"`, '"1s"');
    const { errors } = await runner.start(toAge, { env: { SMOKE: "fails", VERSION: createVersion() } }).ended;
    expect(errors).toContain('"isOutage":true');
    await runner.proxy.clear();
  });

  it("start no deploy without a good snapshot", async () => {
    await runner.proxy.use({ kind: "answer-at-once", status: 500, text: "no" }, { path: /^\/v1\/snapshot/ });
    const { code, errors } = await run("passes");
    await runner.proxy.clear();
    expect([code === 0, errors]).toEqual([false, expect.stringContaining("failed")]);
    expect(await runner.read()).toEqual(good);
  });
});

it("the manual's rollback goes past a bad value that its own deploy has repeated, also if that was fixed by hand", async () => {
  const take = async (): Promise<string> => (await runner.start("snapkeep take").ended).out.trim();
  const firstId = await take();
  await runner.write({ version: "bad" });
  const secondId = await take();
  await runner.write(good);
  expect((await runner.start(`./rollback ${firstId}`).ended).code).toBe(0);
  await runner.write({ version: "bad", other: "bad" });
  expect((await runner.start(`./rollback ${secondId}`).ended).code).toBe(0);
  expect(await runner.read()).toEqual(good);
});

it("while pipelines overlap and are killed, and an on-call restores, no rollback writes what was taken back", async () => {
  const restorerToken = await createTokenInProcess(runner.server.dataFolder, "restorer", []);
  async function callApi(route: string, body?: object): Promise<{ id: string; state: string }> {
    const response = await fetch(`${runner.server.origin}/api/v1/recoveries${route}`, {
      headers: { authorization: `Bearer ${restorerToken}`, "content-type": "application/json" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    expect(response.ok, await response.clone().text()).toBe(true);
    return (await response.json()) as { id: string; state: string };
  }
  async function restoreVersions(snapshotId: string): Promise<void> {
    const selections = [folder, sharedFolder].map((name) => ({ prefix: `${name}version` }));
    const { id } = await callApi("", { clusterId, datacenter: "dc1", snapshotId, selections });
    const waitForState = (state: string) =>
      waitFor(state, async () => (await callApi(`/${id}`)).state === state || null);
    await waitForState("planned");
    await callApi(`/${id}/apply`, { reason: "a repair" });
    await waitForState("applied");
  }
  const readPairs = async (folders = [folder, sharedFolder]): Promise<Set<string>> => {
    const pairs = new Set<string>();
    for (const name of folders)
      for (const [key, value] of Object.entries(await runner.read(name))) pairs.add(`${name}${key}=${value}`);
    return pairs;
  };
  const take = async (): Promise<string> => (await runner.start("snapkeep take").ended).out.trim();

  const mishap = fc.constantFrom(
    "none",
    "none",
    "the job is killed",
    "Snapkeep is killed",
    "the on-call restores",
  );
  // Each turn is the next step of one pipeline: its snapshot, its deploy, or its rollback.
  const turns = fc.array(fc.tuple(fc.nat(2), mishap), { minLength: 9, maxLength: 12 });
  const overlap = ([0, 0, 2, 2, 0, 2] as const).map((at): [number, "none"] => [at, "none"]);
  const codes = new Set<number | null>();
  await fc.assert(
    fc.property(turns, async (story) => {
      await reset();
      const goodId = await take();
      const snapshots = new Map<string, Set<string>>();
      const takenBack = new Set<string>();
      const pipelines = [[folder], [folder], [folder, sharedFolder]].map((folders) => ({
        folders,
        id: "",
        isDeployed: false,
      }));

      /** @returns what it has written although that was taken back. */
      async function noteTakenBack(work: () => Promise<void>): Promise<Set<string>> {
        const before = await readPairs();
        await work();
        const after = await readPairs();
        const writtenAgain = after.difference(before).intersection(takenBack);
        for (const pair of before.difference(after)) takenBack.add(pair);
        return writtenAgain;
      }

      async function rollBack(
        { id, folders }: { id: string; folders: string[] },
        happening: string,
      ): Promise<void> {
        const script = rollbackScript.replace("id=$1", `id=${id}`).replace(folder, folders.join(" "));
        const held = happening.endsWith("is killed")
          ? await runner.proxy.hold("answer", { method: "PUT", path: /^\/v1\/txn/, times: 1 })
          : null;
        const job = runner.start(script);
        if (
          held !== null &&
          (await Promise.race([held.reached.then(() => true), job.ended.then(() => false)]))
        ) {
          if (happening === "the job is killed") job.killGroup();
          else await runner.server.killAndStartAgain();
        }
        held?.release();
        await runner.proxy.clear();
        const ended = await job.ended;
        // Someone runs the printed command.
        const { code, out, errors } = ended.code === null ? await runner.start(script).ended : ended;
        codes.add(code);
        if (code !== 0) return expect(`${code} ${errors}`).toMatch(/^1 .*undid/s);
        const snapshot = snapshots.get(/match(?:es)? (s-\w+)/.exec(out)?.[1] ?? "") ?? [];
        expect(await readPairs(folders)).toEqual(
          new Set([...snapshot].filter((pair) => isInFolders(pair, folders))),
        );
      }

      for (const [at, happening] of story) {
        const pipeline = pipelines[at] ?? expect.unreachable();
        if (happening === "the on-call restores") await noteTakenBack(() => restoreVersions(goodId));
        if (pipeline.id === "") {
          pipeline.id = await take();
          snapshots.set(pipeline.id, await readPairs());
        } else if (!pipeline.isDeployed) {
          const version = createVersion();
          await runner.start("./deploy", { env: { VERSION: version } }).ended;
          if (pipeline.folders.includes(sharedFolder)) await runner.write({ version }, sharedFolder);
          pipeline.isDeployed = true;
        } else {
          expect(await noteTakenBack(() => rollBack(pipeline, happening))).toEqual(new Set());
          Object.assign(pipeline, { id: "", isDeployed: false });
        }
      }
    }),
    {
      numRuns: isSoaking ? 10 : 3,
      endOnFailure: !isSoaking,
      examples: [
        [[...overlap, [0, "none"], [0, "none"], [2, "none"], [2, "none"], [2, "the on-call restores"]]],
      ],
    },
  );
  expect([...codes].sort()).toEqual([0, 1]);
});
