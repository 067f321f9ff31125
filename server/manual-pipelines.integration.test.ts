import { readFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import {
  type FolderValues,
  openRunnerFixture,
  type RunnerFixture,
  readFolderExamples,
} from "#testing/fixtures/runner-fixture.ts";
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
const [github = "", gitlab = ""] = readFolderExamples("In a CI system", "yaml");
const systems = {
  "GitHub Actions": {
    snapshot: readLines(github, "run: |", "  deploy:"),
    deploy: readLines(github, "actions/checkout@v7", "- if:"),
    after: readLines(github, "- if: failure() || cancelled()"),
    isAfterSuccess: false,
  },
  GitLab: {
    snapshot: readLines(gitlab, "snapshot:\n  script:", "  artifacts:"),
    deploy: readLines(gitlab, "[snapshot]\n  script:", "  after_script:"),
    after: readLines(gitlab, "after_script:"),
    isAfterSuccess: true,
  },
};

describe.each(Object.entries(systems))("the manual's pipeline for %s", (_, system) => {
  it("reverts a cancelled deploy, keeps its first snapshot for a retry after a dead runner, and leaves a good deploy", async () => {
    const first = await runner.checkOut();
    const taken = await runner.start(system.snapshot, { cwd: first, env: { GITHUB_OUTPUT: "snapshot.env" } })
      .ended;
    expect(taken.code, taken.errors).toBe(0);
    const [, SNAPSHOT = ""] = readFileSync(path.join(first, "snapshot.env"), "utf8").trim().split("=");

    async function runDeployJob(SMOKE: string, { isRunnerDead = false } = {}): Promise<FolderValues> {
      const env = { SNAPSHOT, SMOKE, VERSION: createVersion() };
      const options = { cwd: await runner.checkOut(), env };
      const job = runner.start(system.deploy, options);
      await waitFor("the deploy", async () => (await runner.read())[`added-${env.VERSION}`] ?? null);
      if (SMOKE === "hangs") job.cancel();
      const { code } = await job.ended;
      if (!isRunnerDead && (code !== 0 || system.isAfterSuccess)) {
        const after = await runner.start(system.after, options).ended;
        expect(after.code, after.errors).toBe(0);
      }
      return runner.read();
    }
    expect(await runDeployJob("hangs")).toEqual(good);
    expect(await runDeployJob("hangs", { isRunnerDead: true })).not.toEqual(good);
    expect(await runDeployJob("fails")).toEqual(good);
    expect((await runDeployJob("passes")).version).toBe(`v${versionCount}`);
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

it("while pipelines overlap and are killed, a rollback that exits with 0 has put good values back", async () => {
  const mishap = fc.constantFrom("none", "none", "the job is killed", "Snapkeep is killed");
  // Each turn is the next step of one pipeline: its snapshot, its deploy, or its rollback.
  const turns = fc.array(fc.tuple(fc.nat(2), mishap), { minLength: 9, maxLength: 12 });
  let rollbackCount = 0;
  await fc.assert(
    fc.property(turns, async (story) => {
      await reset();
      const snapshots = new Map<string, FolderValues>();
      const takenBack = new Set<string>();
      const pipelines = [0, 1, 2].map(() => ({ id: "", isDeployed: false }));

      async function rollBack(id: string, happening: string): Promise<void> {
        const before = await runner.read();
        const held =
          happening === "none"
            ? null
            : await runner.proxy.hold("answer", { method: "PUT", path: /^\/v1\/txn/, times: 1 });
        const job = runner.start(`./rollback ${id}`);
        if (
          held !== null &&
          (await Promise.race([held.reached.then(() => true), job.ended.then(() => false)]))
        ) {
          if (happening === "the job is killed") job.cancel("SIGKILL");
          else await runner.server.killAndStartAgain();
        }
        held?.release();
        await runner.proxy.clear();
        const ended = await job.ended;
        // A job that is retried runs its rollback again.
        const { code, out, errors } =
          ended.code === null ? await runner.start(`./rollback ${id}`).ended : ended;
        expect(code, errors).toBe(0);
        const after = await runner.read();
        expect(after).toEqual(snapshots.get(/matches (s-\w+)/.exec(out)?.[1] ?? ""));
        const toPairs = (values: FolderValues) =>
          new Set(Object.entries(values).map((pair) => pair.join("=")));
        expect([...toPairs(after).difference(toPairs(before)).intersection(takenBack)], errors).toEqual([]);
        for (const pair of toPairs(before).difference(toPairs(after))) takenBack.add(pair);
        rollbackCount += 1;
      }

      for (const [at, happening] of story) {
        const pipeline = pipelines[at] ?? expect.unreachable();
        if (pipeline.id === "") {
          pipeline.id = (await runner.start("snapkeep take").ended).out.trim();
          snapshots.set(pipeline.id, await runner.read());
        } else if (!pipeline.isDeployed) {
          await runner.start("./deploy", { env: { VERSION: createVersion() } }).ended;
          pipeline.isDeployed = true;
        } else {
          await rollBack(pipeline.id, happening);
          Object.assign(pipeline, { id: "", isDeployed: false });
        }
      }
    }),
    { numRuns: isSoaking ? 10 : 2, endOnFailure: !isSoaking },
  );
  expect(rollbackCount).toBeGreaterThan(0);
});
