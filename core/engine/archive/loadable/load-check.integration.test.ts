import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { type ConsulAgent, reserveAgent, startAgent } from "#testing/consul/consul-agent.ts";
import { askConsul } from "#testing/consul-http.ts";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { loadCases } from "#testing/data/load-cases.ts";
import { waitFor } from "#testing/wait-for.ts";
import { judgeLoad } from "./verdict.ts";

let agent: ConsulAgent;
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
});
afterAll(() => agent?.stop());

/** Restores the records into a separate server, which crashes if it can't load them. */
async function loads(records: readonly TestRecord[]): Promise<boolean> {
  if (!agent.isRunning()) await agent.restart();
  // Any restore crashes the server while a new leader creates its CA.
  await waitFor("a leader with its CA", async () => {
    const { status, text } = await askConsul(agent, "GET", "/v1/connect/ca/roots");
    return status === 200 && /"ActiveRootID": ?"[^"]/.test(text) ? true : null;
  });
  const answer = await askConsul(agent, "PUT", "/v1/snapshot", writeArchive({ records })).catch(() => null);
  if (answer?.status === 200) return true;
  await waitFor("the server to go down", async () => (agent.isRunning() ? null : true));
  expect(agent.log()).toMatch(/panic: .*(failed to restore snapshot|failed to restore)/);
  return false;
}

const isKnown = (since: readonly [number, number] = [1, 8]) => isAtLeast(agent.version, ...since);

describe("a real Consul", () => {
  it("loads the valid variant of every faulty record, all in one snapshot", async () => {
    const good = loadCases.filter(({ since }) => isKnown(since)).flatMap((each) => each.good);
    expect(await loads(good)).toBe(true);
  });

  it.for(loadCases)("reacts to $what as predicted for its version", async (each, { skip }) => {
    skip(!isKnown(each.since), "this version doesn't know the type of the record");
    const faults = [{ rule: each.rule, count: 1, records: [] }];
    const { stops, mayStop } = judgeLoad(faults, agent.version);
    expect(await loads(each.bad)).toBe(stops.length + mayStop.length === 0);
  });
});
