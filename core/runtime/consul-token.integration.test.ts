import { execFileSync } from "node:child_process";
import { readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type PartialRestoreSelection, restorableKinds } from "#core/restore/partial/contract.ts";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readCommands } from "#testing/manual.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

// docs/consul-token.md: its commands are run as written, and Snapkeep works with the token that they create.

let consul: SingleServer;
let folder: string;
let snapkeep: TestRuntime;
let snapshotId: string;

beforeAll(async () => {
  const binary = await findConsul({ fetch: true });
  consul = await startConsulServer({ dev: true, acl: true });
  await seedWorld({ client: consul.target(), keys: 300, acl: true });
  folder = makeTempFolder("snapkeep-token-");
  // CONSUL_BIN can have any name.
  symlinkSync(binary.path, path.join(folder, "consul"));
  const env = {
    NODE_ENV: "test" as const,
    PATH: `${folder}:${process.env.PATH}`,
    CONSUL_HTTP_ADDR: consul.server.httpAddress,
    CONSUL_HTTP_TOKEN: consul.managementToken ?? "",
  };
  for (const { code } of readCommands("consul-token.md"))
    execFileSync("bash", ["-euo", "pipefail", "-c", code], {
      cwd: folder,
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
  const token = readFileSync(path.join(folder, "snapkeep-token"), "utf8").trim();
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    token: noteSecret(token),
    env: { ...quickRestores, CONSUL_BIN: binary.path },
  });
  snapshotId = (await snapkeep.take()).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
  removeTempFolder(folder);
});

it("passes the connection test", async () => {
  const addresses = [consul.server.httpAddress];
  const notPassed = async () => {
    const { checks } = await snapkeep.execute("clusters.test", { id: clusterId, name: "default", addresses });
    return checks.filter(({ result }) => result !== "pass").map(({ title }) => title);
  };
  // Newer versions of Consul call a server healthy only some time after its start.
  await expect.poll(notPassed, { interval: 500 }).toEqual(["Protect this token like a management token"]);
});

it("takes a snapshot and opens it", async () => {
  expect(await snapkeep.snapshotRow(snapshotId)).toMatchObject({ state: "verified" });
  const { rows } = await snapkeep.execute("contents.records", { id: snapshotId, kind: "acl-token" });
  expect(rows.length).toBeGreaterThan(0);
});

it("reads every list in the deletion check, and finds all records of the snapshot", async () => {
  await snapkeep.runtime.checkLive();
  const { datacenters } = await snapkeep.execute("losses.list", {});
  expect(datacenters).toMatchObject([{ check: { state: "checked" }, losses: [] }]);
});

it("runs a restore drill", async () => {
  const { id } = await snapkeep.execute("drills.start", { snapshotId });
  const drill = await waitFor("the drill to end", async () => {
    const row = await snapkeep.execute("drills.get", { id });
    return row.state === "running" ? null : row;
  });
  expect(drill.state).toBe("passed");
});

it("restores each kind of record alone, and undoes it", async () => {
  const file = fileURLToPath(new URL("../../testing/consul-snapshots/1.8.7/full.snap", import.meta.url));
  const id = await uploadArchive(snapkeep, readFileSync(file), { clusterId, datacenter: "dc1" });
  await snapkeep.waitForSnapshot(id);
  const selections: PartialRestoreSelection[] = [{ prefix: "" }];
  for (const kind of restorableKinds) {
    const { rows } = await snapkeep.execute("contents.records", { id, kind, limit: 500 });
    selections.push(...rows.map(({ identity }) => ({ kind, identity })));
  }
  const words = partialRestoreWords(() => snapkeep, id);
  const plan = await words.plan(selections);
  expect(plan.notes.filter((note) => /denied/i.test(note))).toEqual([]);
  await words.apply(plan.id);
  const items = await words.items(plan.id, "create,update");
  expect(new Set(items.map(({ kind }) => kind)).size).toBeGreaterThan(4);
  expect(items.filter(({ result }) => result !== "applied")).toEqual([]);
  expect(await words.undo(plan.id)).toMatchObject({ state: "undone", counts: { undoConflict: 0 } });
});

it("restores the whole datacenter, after a preflight that could read everything", async () => {
  await writeKey(consul.target(), "after-the-snapshot", "");
  const words = restoreWords(() => snapkeep, snapshotId);
  const { lines } = await words.preflight();
  const notPassed = lines.filter(({ result }) => result !== "pass");
  expect(notPassed.map(({ name }) => name).sort()).toEqual(["age", "sessions"]);
  expect(await words.restore()).toMatchObject({ state: "succeeded" });
});
