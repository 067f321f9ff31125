import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import {
  createLookingToken,
  openRestoreFixture,
  type RestoreFixture,
  restoreWords,
} from "#testing/fixtures/restore-fixture.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightCheckName, PreflightView } from "./contract.ts";

const dc = { clusterId, datacenter: "dc1" };
const autopilot = { path: "/v1/operator/autopilot/health" };
const register = (fields: object): TestRecord => ({
  type: 0,
  value: { Node: "abc-0", Address: "10.0.0.9", Datacenter: "dc1", ...fields },
});
/** Consul loads two spellings of a node's name only since 1.11.4. */
const twoSpellings = [
  register({}),
  register({ Check: { Node: "Abc-0", CheckID: "alive", Status: "passing" } }),
];
const unknownType = [{ type: 50, value: { Name: "new" } }];

let fixture: RestoreFixture;
beforeAll(async () => {
  fixture = await openRestoreFixture(async () => undefined);
});
beforeEach(() => fixture.proxy.clear());
afterAll(() => fixture?.close());

const upload = (records: TestRecord[]) => uploadArchive(fixture.snapkeep(), writeArchive({ records }), dc);
const findLine = ({ lines }: PreflightView, name: PreflightCheckName) =>
  lines.find((line) => line.name === name);
const denyAutopilot = () =>
  fixture.proxy.use({ kind: "answer-at-once", status: 403, text: "Permission denied" }, autopilot);

const refuseSnapshots = () =>
  fixture.proxy.use(
    { kind: "answer-at-once", status: 500, text: "no space left" },
    { method: "GET", path: /^\/v1\/snapshot/ },
  );
/** Leaves Snapkeep nothing but a snapshot of the live data. */
async function hideLists(): Promise<void> {
  await fixture.proxy.clear();
  await denyAutopilot();
  const lists = { path: /agent\/members|catalog\/service\/consul/ };
  await fixture.proxy.use({ kind: "answer-at-once", status: 200, text: "[]" }, lists);
}

/** Lets Consul's own list of servers say something else. */
async function changeServers(change: (server: object) => object[]): Promise<void> {
  const health = await waitFor("Autopilot's first round", async () => {
    const answer = await callConsul<{ Servers: object[] | null }>(
      fixture.consul.primary.target(),
      "GET",
      autopilot.path,
    );
    return answer.Servers?.length ? { ...answer, Servers: answer.Servers.flatMap(change) } : null;
  });
  await fixture.proxy.use({ kind: "answer-at-once", status: 200, text: JSON.stringify(health) }, autopilot);
}

describe("a version that Snapkeep has seen earlier", () => {
  async function showVersionOnce(version: string): Promise<void> {
    await changeServers((server) => [{ ...server, Version: version }]);
    await fixture.preflight();
    await hideLists();
  }

  it.each([
    ["version", unknownType],
    ["records", twoSpellings],
  ] as const)("isn't needed for the blocker %s", async (name, records) => {
    await changeServers((server) => [{ ...server, Version: "1.8.7" }]);
    const preflight = await fixture.preflight({ snapshotId: await upload([...records]) });
    expect(findLine(preflight, name)?.result).toBe("block");
  });

  it("lets no snapshot pass that the servers can't load", async () => {
    await showVersionOnce("9.0.0");
    const preflight = await fixture.preflight({ snapshotId: await upload(unknownType) });
    expect(findLine(preflight, "version")).toMatchObject({
      result: "block",
      title: expect.stringMatching(/^Consul [12]\.\d+\.\d+\S* can't load this snapshot$/),
    });
  });

  it("stops no restore that they can load", async () => {
    await showVersionOnce("1.3.0");
    const { id: preflightId, lines } = await fixture.preflight();
    expect(lines.find(({ name }) => name === "version")?.result).toBe("pass");
    expect((await fixture.restore({ preflightId })).state).toBe("succeeded");
  });

  it("doesn't count right before sending, where the safety snapshot has the version", async () => {
    const members = JSON.stringify(
      await callConsul(fixture.consul.primary.target(), "GET", "/v1/agent/members"),
    );
    const text = members.replace(/"build":"[\d.]+/g, '"build":"9.0.0');
    await denyAutopilot();
    await fixture.proxy.use({ kind: "answer-at-once", status: 200, text }, { path: /agent\/members/ });
    const input = await fixture.input({ snapshotId: await upload(unknownType) });
    await hideLists();
    const sentBefore = fixture.putRequests().length;
    const { state, outcomeText } = await fixture.restore(input);
    expect([state, fixture.putRequests().length]).toEqual(["failed", sentBefore]);
    expect(outcomeText).toContain("can't load this snapshot");
  });

  it("doesn't replace an unknown one, which blocks the preflight and stops a restore before sending", async () => {
    await denyAutopilot();
    const input = await fixture.inputWithoutSafety();
    await hideLists();
    await refuseSnapshots();
    const sentBefore = fixture.putRequests().length;
    const [preflight, { state, outcomeText }] = await Promise.all([
      fixture.preflight(),
      fixture.restore(input),
    ]);
    expect(findLine(preflight, "version")).toMatchObject({
      result: "block",
      title: "Target version unknown",
    });
    expect(preflight.target.consulVersion).toBeNull();
    expect([state, fixture.putRequests().length]).toEqual(["failed", sentBefore]);
    expect(outcomeText).toMatch(/Target version unknown.*operator:read/);
  });
});

it("a rollback isn't sent to servers that lack its record types by now", async () => {
  const { id } = await fixture.restore();
  await changeServers((server) => [{ ...server, Version: "1.3.0" }]);
  const sentBefore = fixture.putRequests().length;
  const rollback = await fixture
    .snapkeep()
    .execute("restores.returnToSafety", { id, confirmDatacenter: "dc1", reason: "a test" });
  const { state, outcomeText } = await fixture.ended(rollback.id);
  expect([state, fixture.putRequests().length]).toEqual(["failed", sentBefore]);
  expect(outcomeText).toContain("Consul 1.3.0 can't load this snapshot");
});

describe("a snapshot from a rolling upgrade", () => {
  const registerServer = (id: string, version: string) =>
    register({ ID: id, Node: id, Service: { ID: "consul", Service: "consul", Meta: { version } } });
  const toRaftServer = (ID: string) => ({ Suffrage: 0, ID, Address: `${ID}:8300` });

  it("is labelled with the newest version that Autopilot lists, in any order", async () => {
    await changeServers((server) => ["1.9.17", "1.10.0", "1.8.7"].map((Version) => ({ ...server, Version })));
    expect((await fixture.snapkeep().take()).consulVersion).toBe("1.10.0");
  });

  it("is judged by the newest server of its raft configuration, whatever its label says", async () => {
    const servers = [
      registerServer("old", "1.8.7"),
      registerServer("new", "9.0.0"),
      registerServer("left", "9.1.0"),
    ];
    const archive = writeArchive({
      records: [...servers, ...unknownType],
      meta: { Configuration: { Servers: ["old", "new"].map(toRaftServer) } },
    });
    const snapkeep = fixture.snapkeep();
    const id = await uploadArchive(snapkeep, archive, dc);
    expect((await snapkeep.execute("snapshots.get", { id })).consulVersion).toBe("9.0.0");
    const label = (await fixture.preflight()).target.consulVersion;
    await askRecords(
      snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "consulVersion" = ? WHERE "id" = ?`,
      label,
      id,
    );
    expect(findLine(await fixture.preflight({ snapshotId: id }), "version")?.result).toBe("block");
  });
});

it("a token that is entered for the restore reads the version that the cluster's token can't", async () => {
  const management = fixture.consul.primary.target();
  const token = await createToken(management, "no-operator", 'acl = "write"');
  const snapkeep = await startRuntime({ consulAddress: fixture.proxy.address, token });
  try {
    const snapshotId = await uploadArchive(snapkeep, writeArchive({ records: [register({})] }), dc);
    const { preflight } = restoreWords(() => snapkeep, snapshotId);
    await refuseSnapshots();
    expect(findLine(await preflight(), "version")).toMatchObject({
      result: "block",
      title: "Target version unknown",
    });
    await preflight({ token: "a token that Consul doesn't know" });
    expect((await snapkeep.execute("clusters.health", {})).datacenters[0]?.tokenProblem).toBeUndefined();
    const entered = await createLookingToken(management, "operator");
    expect(findLine(await preflight({ token: entered }), "version")?.result).toBe("pass");
  } finally {
    await snapkeep.remove();
  }
});

it("two voting servers are named by a check that passes, so that no script has to accept it", async () => {
  await changeServers((server) => [server, { ...server, ID: "second", Name: "second", Leader: false }]);
  const preflight = await fixture.preflight();
  expect(preflight.target.serversVoting).toBe(2);
  expect(findLine(preflight, "servers")).toMatchObject({
    result: "pass",
    title: "Only two servers vote, so one more failure loses the quorum",
  });
});
