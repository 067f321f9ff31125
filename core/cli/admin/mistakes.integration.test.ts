import { chownSync, readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRecordsCommand } from "#testing/records-command.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  await snapkeep.take();
  writeFileSync(path.join(snapkeep.dataFolder, "agent.hcl"), "snapshot_agent {\n}\n");
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

const run = (line: string, env = {}) =>
  runInProcess(snapkeep.dataFolder, line.replace("DATA", snapkeep.dataFolder).split(" "), env);

it.each([
  ["token create --role backup --name a prod", "Too many arguments"],
  ["token create --role backup --name a --cluster a --cluster b", "--cluster takes one value"],
  ["token create --role backup --name a --days 0", "for --days. Use a whole number from 1 to 3650."],
  ["token create --role backup --name a/b", "name: Use 1 to 60 letters"],
  ["audit archive --keep-days 0", '"keepDays" must be at least 1.'],
  ["changes dc2", "Too many arguments"],
  ["changes --exit-code --datacenter dc9", "No datacenter named dc9. Datacenters: dc1."],
  ["changes --since yesterday", "since: Enter a time span"],
  ["evidence --from 2026-01-01 --to 2026-01-02 --datacenter dc9", "No datacenter named dc9."],
  ["import DATA/agent.hcl", "it is HCL"],
  ["import DATA/nothing", "file not found"],
  ["backup -", "can't use a pipe"],
  ["backup --restore DATA/agent.hcl/a", "not a directory"],
])("%s is refused with an explanation", async (line, words) => {
  const { code, errors } = await run(line);
  expect(errors).toContain(words);
  expect(errors).not.toContain("    at ");
  expect(code).toBe(2);
});

it("an invalid variable is refused with an explanation", async () => {
  expect((await run("token list", { SNAPKEEP_PORT: "x" })).errors).toMatch(
    /^snapkeep: Invalid env.+\nRun .+\n$/,
  );
});

it.each(["1w", "2020-07-23T03:00:00+02:00"])("changes are listed since %s", async (since) => {
  await snapkeep.runtime.summarize();
  const { code, out } = await run(`changes --datacenter dc1 --format json --since ${since}`);
  expect(JSON.parse(out)).toHaveProperty("rows.length", 1);
  expect(code).toBe(0);
});

// Only root can become another user.
it.runIf(process.getuid?.() === 0)("commands work under a UID without a name", async () => {
  const [uid, dataFolder] = [54_321, makeTempFolder("snapkeep-nameless-")];
  await (await startRuntime({ consulAddress: consul.server.httpAddress, dataFolder })).stop();
  for (const name of ["", ...readdirSync(dataFolder, { recursive: true, encoding: "utf8" })])
    chownSync(path.join(dataFolder, name), uid, uid);
  const startedBy = ["setpriv", `--reuid=${uid}`, `--regid=${uid}`, "--clear-groups"];
  const args = ["token", "create", "--role", "backup", "--name", "a", "--format", "json"];
  const { ended } = await startRecordsCommand(dataFolder, args, {}, startedBy);
  expect(await ended).toMatchObject({ code: 0, out: expect.stringContaining(`command line (UID ${uid})`) });
  removeTempFolder(dataFolder);
});
