import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { readCommands } from "#testing/manual.ts";
import { waitFor } from "#testing/wait-for.ts";

it("the manual's commands turn the data folder of a dead server into an archive that Consul restores", async () => {
  const [fixture, dead, rebuilt] = await Promise.all([
    openCommandFixture(),
    startConsulServer(),
    startConsulServer({ dev: true }),
  ]);
  for (const value of ["older", "rescued"]) {
    await writeKey(dead.target(), "kept", value);
    // Makes raft write a snapshot into its folder, as it does automatically after many writes.
    await fetchArchive(dead.target());
  }
  await dead.server.kill();
  const [values, commands] = readCommands("disaster-recovery.md").filter(
    ({ section }) => section === "An archive from a dead server",
  );
  expect(values?.code).toMatch(/^export CONSUL_DATA=/);
  const script = `set -eu\nsnapkeep() { "${process.execPath}" "${fixture.folder}/snapkeep.mjs" "$@"; }\n${commands?.code}`;
  const env = { NODE_ENV: "test", PATH: process.env.PATH, CONSUL_DATA: dead.server.dataFolder } as const;
  expect(execFileSync("sh", ["-c", script], { cwd: fixture.folder, env, encoding: "utf8" })).toContain(
    "rescued.snap: verified",
  );
  const archive = readFileSync(path.join(fixture.folder, "rescued.snap"));
  expect((await askConsul(rebuilt.target(), "PUT", "/v1/snapshot", archive)).status).toBe(200);
  expect(await waitFor("the key", () => readKey(rebuilt.target(), "kept"))).toBe("rescued");
  await Promise.all([fixture.close(), dead.stop(), rebuilt.stop()]);
});
