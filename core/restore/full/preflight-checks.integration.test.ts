import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { takeWithGoneNode } from "#testing/fixtures/gone-node.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import {
  createLookingToken,
  endedPreflight,
  openRestoreFixture,
  type RestoreFixture,
} from "#testing/fixtures/restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightCheckName, PreflightView } from "./contract.ts";

const { path: consul, version } = await findConsul({ fetch: true });

let fixture: RestoreFixture;
let typedToken: string;
beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary }) => {
    typedToken = await createLookingToken(primary.target(), "typed");
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const dc = { clusterId, datacenter: "dc1" };
const dc1 = () => fixture.consul.primary.target();
const line = (found: PreflightView, name: PreflightCheckName) =>
  found.lines.find((each) => each.name === name);

const lookWith = (snapkeep: TestRuntime, snapshotId: string) =>
  endedPreflight(snapkeep, { snapshotId, ...dc });

describe("the drill", () => {
  let snapkeep: TestRuntime;
  beforeAll(async () => {
    const { managementToken: token } = fixture.consul;
    snapkeep = await startRuntime({
      consulAddress: fixture.proxy.address,
      token,
      env: { CONSUL_BIN: consul },
    });
  });
  afterAll(() => snapkeep?.remove());

  /** Drills an archive and then runs its preflight. */
  async function drilled(snapshotId: string) {
    const { id } = await snapkeep.execute("drills.start", { snapshotId });
    const { state } = await waitFor(`drill ${id} to end`, async () => {
      const row = await snapkeep.execute("drills.get", { id });
      return row.state === "running" ? null : row;
    });
    return { state, line: line(await lookWith(snapkeep, snapshotId), "drill") };
  }

  it("that passed is a passed check; without a drill, there is no check", async () => {
    const { id } = await snapkeep.take();
    expect(line(await lookWith(snapkeep, id), "drill")).toBeUndefined();
    const found = await drilled(id);
    expect(found).toMatchObject({ state: "passed", line: { result: "pass", title: "Restore proven" } });
    expect(found.line?.detail).toMatch(/^Drill passed .*, \d+ s(?:$|;)/);
    expect(found.line?.detail).toContain(` on Consul ${version}`);
  });

  it("that failed because Consul rejected the archive: warns", async () => {
    const archive = writeArchive({ records: [{ type: 60, value: { A: 1 } }] });
    expect(await drilled(await uploadArchive(snapkeep, archive, dc))).toMatchObject({
      state: "failed",
      line: {
        result: "warning",
        title: "The restore drill of this snapshot failed",
        todo: "Review the drill before you continue.",
      },
    });
  });

  it("that found differences: warns", async () => {
    // Consul ignores the case of an ID, so it keeps only one of these policies.
    const id = "aaaaaaaa-2222-3333-4444-555555555555";
    const records = [id, id.toUpperCase()].map((ID, at) => ({
      type: 19,
      value: { ID, Name: `team-${at}`, Rules: "", CreateIndex: 5, ModifyIndex: 5 },
    }));
    const archive = writeArchive({ records });
    expect(await drilled(await uploadArchive(snapkeep, archive, dc))).toMatchObject({
      state: "differs",
      line: { result: "warning", title: "The restore drill of this snapshot found differences" },
    });
  });
});

it("Enterprise servers can get an Enterprise snapshot, although autopilot names no edition", async () => {
  const snapkeep = await startRuntime({
    consulAddress: fixture.proxy.address,
    token: fixture.consul.managementToken,
  });
  onTestFinished(() => snapkeep.remove());
  const members = JSON.stringify(await callConsul(dc1(), "GET", "/v1/agent/members"));
  const text = members.replace(/"build":"[\d.]+/g, "$&+ent");
  await fixture.proxy.use({ kind: "answer-at-once", status: 200, text }, { path: /agent\/members/ });
  const archive = writeArchive({ records: [{ type: 65, value: { Name: "team-a" } }] });
  const preflight = await lookWith(snapkeep, await uploadArchive(snapkeep, archive, dc));
  expect(line(preflight, "edition")).toMatchObject({
    result: "pass",
    title: "Enterprise snapshot and Enterprise target",
  });
  expect(preflight.target.consulVersion).not.toContain("+ent");
});

describe("a token that may restore and not read operator facts", () => {
  let snapkeep: TestRuntime;
  beforeAll(async () => {
    const token = await createToken(dc1(), "restores-only", 'acl = "write"');
    snapkeep = await startRuntime({ consulAddress: fixture.proxy.address, token });
  });
  afterAll(() => snapkeep?.remove());

  it("leaves edition and servers as warnings, and reads the version from a snapshot", async () => {
    const enterprise = writeArchive({ records: [{ type: 65, value: { Name: "team-a" } }] });
    const found = await lookWith(snapkeep, await uploadArchive(snapkeep, enterprise, dc));
    expect(line(found, "target")?.result).toBe("pass");
    // The reasons for a later comparison are stored but never shown.
    for (const each of found.lines) expect(Object.keys(each)).not.toContain("reason");
    expect(line(found, "version")?.title).toMatch(/^Consul \d\S+ supports all record types$/);
    expect(line(found, "edition")).toMatchObject({
      result: "warning",
      title: "The snapshot is from Consul Enterprise",
      detail: expect.stringMatching(/The target's edition is unknown\.$/),
    });
    expect(line(found, "servers")).toMatchObject({
      result: "warning",
      title: "Server health unknown",
      accept: "I have checked that the servers are healthy",
    });
  });
});

describe("disk space for archives", () => {
  const reserveBytes = 16 * 1024 * 1024;
  let snapkeep: TestRuntime;
  let freeBytes: number | null = null;
  let snapshotId: string;
  let archiveBytes: number;
  beforeAll(async () => {
    snapkeep = await startRuntime({
      consulAddress: fixture.proxy.address,
      token: fixture.consul.managementToken,
      aroundStore: (store) => ({ ...store, readFreeBytes: async () => freeBytes }),
    });
    const values = Array.from({ length: 20 }, (_, at) => kvsEntry(`big/${at}`, randomBytes(400_000), 12));
    const archive = writeArchive({ records: values.map((value) => ({ type: 2, value })) });
    archiveBytes = archive.length;
    // From another datacenter, so that dc1 has no snapshots.
    snapshotId = await uploadArchive(snapkeep, archive, { clusterId, datacenter: "dc2" });
  });
  afterAll(() => snapkeep?.remove());
  const diskSpaceFor = async (bytes: number | null) => {
    freeBytes = bytes;
    return line(await lookWith(snapkeep, snapshotId), "room");
  };

  it("that is too small for the restore warns, even if the target has no snapshots", async () => {
    expect(await diskSpaceFor(reserveBytes + 1_000_000)).toMatchObject({
      result: "warning",
      title: "The safety snapshot may not fit on the disk",
      detail: expect.stringMatching(
        /, selected snapshot 8\.0 MB\. .* up to 8\.0 MB each, 36\.0 MB including a reserve\. /,
      ),
    });
  });

  it("that only fits the safety snapshot warns about the verification snapshot", async () => {
    expect(await diskSpaceFor(reserveBytes + 1.5 * 1.2 * archiveBytes)).toMatchObject({
      result: "warning",
      title: "The verification snapshot may not fit on the disk",
    });
  });

  it("that fits both snapshots passes, and unknown disk space warns", async () => {
    expect(await diskSpaceFor(reserveBytes + 3 * archiveBytes)).toMatchObject({ result: "pass" });
    expect(await diskSpaceFor(null)).toMatchObject({
      result: "warning",
      detail: "Could not read the free disk space.",
    });
  });

  it("warns for an unreadable target, because the size of its safety snapshot is unknown", async () => {
    const fault = { kind: "answer-at-once", status: 500, text: "no snapshot today" } as const;
    await fixture.proxy.use(fault, { method: "GET", path: "/v1/snapshot" });
    expect(await diskSpaceFor(1e12)).toMatchObject({
      result: "warning",
      detail: expect.stringMatching(/^The size of the target's data is unknown/),
    });
  });
});

describe("other activity there", () => {
  it("a running partial restore blocks, until it has ended", async () => {
    await writeKey(dc1(), "kept", "changed since");
    const partialRestores = partialRestoreWords(() => fixture.snapkeep(), fixture.snapshotId);
    const plan = await partialRestores.plan([{ prefix: "kept" }]);
    expect(plan.state).toBe("planned");
    let goOn: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      goOn = resolve;
    });
    await fixture.proxy.use(
      { kind: "at-response-byte", atByte: 0, run: () => held },
      { path: /^\/v1\/txn\?dc=dc1$/, times: 1 },
    );
    const applied = partialRestores.apply(plan.id);
    const others = async () => line(await fixture.preflight(), "others");
    await waitFor("the recovery to write", async () =>
      fixture.proxy.requests.some(({ url }) => url === "/v1/txn?dc=dc1") ? true : null,
    );
    expect(await others()).toMatchObject({
      result: "block",
      title: "A partial restore is running",
      todo: "Wait until it finishes, then run the checks again.",
    });
    goOn();
    expect((await applied).state).toBe("applied");
    expect(await others()).toMatchObject({ result: "pass" });
  });
});

describe("after a restore with warnings about agents, Vault and nodes", () => {
  it("the next steps name each, with its command", async () => {
    await writeKey(dc1(), "vault/core/seal-config", "{}");
    const snapshotId = await takeWithGoneNode(fixture, "gone-1");
    await callConsul(dc1(), "DELETE", "/v1/kv/vault?recurse");
    const later = await createLookingToken(dc1(), "later");
    const input = await fixture.input({ snapshotId, token: later, tokenAfter: typedToken });
    const found = await fixture.snapkeep().execute("restores.preflight", { id: input.preflightId });
    const warned = found.lines.filter(({ result }) => result === "warning").map(({ name }) => name);
    expect(warned).toEqual(expect.arrayContaining(["token", "vault", "nodes"]));
    const row = await fixture.restore(input);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    expect(row.nextSteps).toMatchObject([
      {
        title: "If an agent logs ACL not found, set its token again",
        command: "consul acl set-agent-token agent <token>",
      },
      { title: "Start Vault again", text: expect.stringMatching(/unseal/), command: null },
      { title: expect.stringContaining("still has a value"), command: "consul reload" },
    ]);
    const kept = await fixture.snapkeep().execute("restores.get", { id: row.id });
    expect(kept.nextSteps).toEqual(row.nextSteps);
  });
});
