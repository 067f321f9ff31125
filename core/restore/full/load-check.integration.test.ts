import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { type ConsulAgent, reserveAgent, startAgent } from "#testing/consul/consul-agent.ts";
import { waitForServerVersions } from "#testing/consul-cluster.ts";
import { askConsul, callConsul, fetchArchive } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { endedPreflight, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightCheckName, PreflightView } from "./contract.ts";

let agent: ConsulAgent;
let snapkeep: TestRuntime;
const dc = { clusterId, datacenter: "dc1" };

beforeAll(async () => {
  agent = await startAgent(await reserveAgent(), {
    name: "alone",
    datacenter: "dc1",
    address: "127.0.0.1",
    mode: "dev",
    bootstrapExpect: 1,
    joinLan: [],
    joinWan: [],
    acl: null,
    tls: null,
  });
  await waitFor("a leader", async () => {
    const { text } = await askConsul(agent, "GET", "/v1/status/leader");
    return text.includes(":") ? true : null;
  });
  await waitForServerVersions(agent);
  snapkeep = await startRuntime({ consulAddress: agent.httpAddress });
});
afterAll(async () => {
  await snapkeep?.remove();
  await agent?.stop();
});

const register = (body: unknown) => callConsul(agent, "PUT", "/v1/catalog/register", body);
const runPreflight = (snapshotId: string) => endedPreflight(snapkeep, { snapshotId, ...dc });
const line = (found: PreflightView, name: PreflightCheckName) =>
  found.lines.find((each) => each.name === name);

describe("records that stop the target when it loads them", () => {
  it("block, are named, and can't be overridden", async () => {
    const node = { Node: "web-1", Address: "10.0.0.9", Datacenter: "dc1" };
    const check = { Node: "web-1", CheckID: "alive", Name: "alive", Status: "passing", ServiceID: "gone" };
    const archive = writeArchive({ records: [{ type: 0, value: { ...node, Check: check } }] });
    const snapshotId = await uploadArchive(snapkeep, archive, dc);
    const found = await runPreflight(snapshotId);
    expect(line(found, "records")).toMatchObject({
      result: "block",
      title: `Consul ${agent.version} can't load some records in this snapshot`,
      detail: expect.stringContaining("check web-1/alive of service gone"),
    });
    expect(line(found, "way_back")).toMatchObject({ result: "pass" });
    await expect(restoreWords(() => snapkeep, snapshotId).begin()).rejects.toThrow(
      "Blockers can't be overridden",
    );
  });

  it("in the target itself are reported before a safety snapshot is taken, with a solution", async ({
    skip,
  }) => {
    skip(isAtLeast(agent.version, 1, 11), "Consul 1.11.4 and newer loads both spellings");
    const check = { CheckID: "web-alive", Name: "alive", Status: "passing" };
    await register({ Node: "Abc-0", Address: "10.0.0.9", Check: { Node: "Abc-0", ...check } });
    await register({ Node: "abc-0", Address: "10.0.0.9" });
    const broken = await snapkeep.take();
    expect(broken).toMatchObject({
      state: "verified",
      loadProblem: { title: `Consul ${agent.version} can't load this snapshot again` },
    });
    const found = await runPreflight(broken.id);
    expect(line(found, "records")).toMatchObject({
      result: "block",
      detail: expect.stringContaining("node Abc-0 / abc-0"),
      todo: expect.stringContaining("PUT /v1/catalog/deregister"),
    });
    expect(line(found, "way_back")).toMatchObject({
      result: "warning",
      title: "The target can't reload its current data",
      detail: expect.stringContaining("node Abc-0 / abc-0"),
    });

    await callConsul(agent, "PUT", "/v1/catalog/deregister", { Node: "abc-0", CheckID: "web-alive" });
    await register({ Node: "abc-0", Address: "10.0.0.9", Check: { Node: "abc-0", ...check } });
    const whole = await snapkeep.take();
    expect(whole.loadProblem).toBeNull();
    const fixed = await runPreflight(whole.id);
    expect([line(fixed, "records")?.result, line(fixed, "way_back")?.result]).toEqual(["pass", "pass"]);
    const { status } = await askConsul(agent, "PUT", "/v1/snapshot", await fetchArchive(agent));
    expect(status).toBe(200);
  });

  it("stop a restore before the first byte if they appeared after the preflight; if accepted, it continues", async ({
    skip,
  }) => {
    skip(isAtLeast(agent.version, 1, 11), "Consul 1.11.4 and newer loads both spellings");
    const good = await snapkeep.take();
    const words = restoreWords(() => snapkeep, good.id);
    const input = await words.input();
    const check = { Node: "Def-0", CheckID: "alive", Name: "alive", Status: "passing" };
    await register({ Node: "Def-0", Address: "10.0.0.9", Check: check });
    await register({ Node: "def-0", Address: "10.0.0.9" });
    const { id } = await snapkeep.execute("restores.start", input);
    expect(await words.ended(id)).toMatchObject({
      state: "failed",
      bytesSent: 0,
      outcomeText: expect.stringContaining("The safety snapshot can't be used for a rollback"),
    });

    expect(line(await runPreflight(good.id), "way_back")?.result).toBe("warning");
    const fixing = await words.restore();
    expect(fixing).toMatchObject({ state: "succeeded", safetySnapshot: { state: "verified" } });
    expect(fixing.accepted).toContain("way_back");
    expect(fixing).toMatchObject({
      canReturn: false,
      whyNoReturn: expect.stringContaining("Can't roll back"),
    });
    expect(agent.isRunning()).toBe(true);
  });
});
