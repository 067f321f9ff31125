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

describe("a version that Snapkeep only remembers", () => {
  beforeEach(() => changeServers((server) => [{ ...server, Version: "1.8.7" }]));

  it.each([
    ["version", unknownType, "Unknown record types"],
    ["records", twoSpellings, "node Abc-0 / abc-0"],
  ] as const)("turns the blocker %s into a warning with its cause", async (name, records, fault) => {
    const snapshotId = await upload([...records]);
    expect(findLine(await fixture.preflight({ snapshotId }), name)?.result).toBe("block");
    await fixture.proxy.clear();
    await denyAutopilot();
    const preflight = await fixture.preflight({ snapshotId });
    expect(preflight.lines.filter(({ result }) => result === "block")).toEqual([]);
    expect(findLine(preflight, "version")).toMatchObject({
      result: "warning",
      title: "Target version unknown",
      detail: expect.stringMatching(`last known version is 1\\.8\\.7.*${fault}.*lacks operator:read`),
    });
  });

  it.each([
    ["for its records", twoSpellings, "1.8.7 is the last known version"],
    ["if gossip has a version that fails, too", unknownType, "can't load this snapshot"],
  ])("still stops the restore right before sending %s", async (_, records, reason) => {
    const snapshotId = await upload(records);
    await fixture.preflight({ snapshotId });
    await fixture.proxy.clear();
    await denyAutopilot();
    const sentBefore = fixture.putRequests().length;
    const { state, outcomeText } = await fixture.restore({ snapshotId });
    expect([state, fixture.putRequests().length]).toEqual(["failed", sentBefore]);
    expect(outcomeText).toContain(reason);
  });

  it("adds no warning to a check that passes, but is named", async () => {
    const snapshotId = await upload([register({})]);
    await fixture.preflight({ snapshotId });
    await fixture.proxy.clear();
    await denyAutopilot();
    expect(findLine(await fixture.preflight({ snapshotId }), "version")).toMatchObject({
      result: "pass",
      detail: expect.stringContaining("1.8.7 is the last known version"),
    });
  });
});

it("a token that is entered for the restore reads the version that the cluster's token can't", async () => {
  const management = fixture.consul.primary.target();
  const token = await createToken(management, "no-operator", 'acl = "write"');
  const snapkeep = await startRuntime({ consulAddress: fixture.proxy.address, token });
  try {
    const snapshotId = await uploadArchive(snapkeep, writeArchive({ records: [register({})] }), dc);
    const { preflight } = restoreWords(() => snapkeep, snapshotId);
    expect(findLine(await preflight(), "version")?.title).toBe("Target version unknown");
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
