import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { type Datacenter, everywhere } from "#core/kernel/operations/scope.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { createLookingToken, quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";

// An uploaded file is older than Snapkeep's token, so each restore removes that token.

let consul: SingleServer;
let snapkeep: TestRuntime;
let words: ReturnType<typeof restoreWords>;
let dc: Datacenter;
const tokens = { management: "", application: "" };

const connection = () => ({ name: "prod", addresses: [consul.server.httpAddress] });
const takesSnapshots = async () => (await snapkeep.take(dc)).state === "verified";

beforeAll(async () => {
  consul = await startConsulServer({ acl: true, dev: true });
  tokens.management = consul.managementToken ?? "";
  tokens.application = await createToken(consul.target(), "application", 'key_prefix "" { policy = "read" }');
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  const { id } = await snapkeep.execute("clusters.create", { ...connection(), token: tokens.management });
  dc = { clusterId: id, datacenter: "dc1" };
  words = restoreWords(
    () => snapkeep,
    await uploadArchive(snapkeep, await fetchArchive(consul.target()), everywhere),
  );
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});
beforeEach(async () => {
  const token = await createLookingToken(consul.target(), "snapkeep");
  await snapkeep.execute("clusters.update", { id: dc.clusterId, ...connection(), token });
});

it.each<[string, string, boolean, keyof typeof tokens, boolean]>([
  ["is saved if an administrator asks for it", "administrator", true, "management", true],
  ["isn't saved without being asked for", "administrator", false, "management", false],
  ["isn't saved for a restorer", "restorer", true, "management", false],
  ["isn't saved if it can't take snapshots", "administrator", true, "application", false],
])("the token for after the restore %s", async (_, role, saveTokenAfter, token, isSaved) => {
  const input = await words.input({
    ...dc,
    token: tokens.management,
    tokenAfter: tokens[token],
    saveTokenAfter,
  });
  const { state, openRepairs } = await words.ended(
    (await snapkeep.execute("restores.start", input, userWith(role))).id,
  );
  expect(state).toBe("succeeded");
  expect(openRepairs === null).toBe(isSaved);
  expect(await takesSnapshots()).toBe(isSaved);
});

it("after a comparison with another token, replacing the saved one is the first step", async () => {
  const { id, state } = await words.restore(dc);
  expect(state).toBe("unknown");
  await snapkeep.execute("restores.checkAgain", { id, token: tokens.management, repair: true });
  expect(await words.ended(id)).toMatchObject({ state: "succeeded", openRepairs: { isTokenRejected: true } });
  // The repairs run, but an upload has no previous token.
  expect((await snapkeep.auditRows()).map(({ action }) => action)).toContain("restore.previous_token");
  const firstStep = async () => (await snapkeep.execute("datacenters.check", dc)).verdict.actions[0]?.label;
  await expect.poll(firstStep).toBe("Replace token…");
});

it("a snapshot of rebuilt servers ends the claim that snapshots fail", async () => {
  const { id } = await words.restore({ ...dc, tokenAfter: tokens.management });
  const rebuilt = await startConsulServer({ acl: true, dev: true });
  onTestFinished(rebuilt.stop);
  await snapkeep.execute("restores.finishWatch", { id });
  await expect.poll(() => words.read(id)).toMatchObject({ phase: "done" });
  const moved = { addresses: [rebuilt.server.httpAddress], token: rebuilt.managementToken ?? "" };
  await snapkeep.execute("clusters.update", { id: dc.clusterId, ...connection(), ...moved });
  expect((await words.read(id)).openRepairs).toMatchObject({ isTokenRejected: true });
  expect(await takesSnapshots()).toBe(true);
  // A start checks the open repairs at once.
  await snapkeep.stop();
  snapkeep = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder });
  await expect.poll(() => words.read(id)).toMatchObject({ openRepairs: null });
});

it("a rollback onto new servers asks for their bootstrap token, and saves it", async () => {
  const rebuilt = await startConsulServer({ acl: true, dev: true });
  onTestFinished(rebuilt.stop);
  const bootstrap = rebuilt.managementToken ?? "";
  const cluster = { name: "rebuilt", addresses: [rebuilt.server.httpAddress], token: tokens.management };
  const target = { clusterId: (await snapkeep.execute("clusters.create", cluster)).id, datacenter: "dc1" };
  const { id, safetySnapshot } = await words.restore({ ...target, token: bootstrap });
  const preflight = await snapkeep.execute("restores.startPreflight", {
    ...target,
    snapshotId: safetySnapshot?.id ?? "",
  });
  await expect
    .poll(async () => (await snapkeep.execute("restores.preflight", preflight)).lines)
    .toContainEqual(expect.objectContaining({ name: "token", hasPreviousToken: false }));
  const rollBack = (tokenAfter: string) =>
    snapkeep.execute("restores.returnToSafety", {
      id,
      confirmDatacenter: "dc1",
      reason: "back",
      tokenAfter,
      saveTokenAfter: true,
    });
  expect(await refusal(rollBack(tokens.management))).toMatch(
    /^invalid_input: This token isn't in the snapshot/,
  );
  const rollback = await words.ended((await rollBack(bootstrap)).id);
  expect(rollback).toMatchObject({ state: "succeeded", openRepairs: null });
  expect(await snapkeep.take(target)).toMatchObject({ state: "verified" });
});
