import { existsSync, rmSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

const bucket = "far-away";
let installations = 0;

/** An error in the format of S3. */
const refusal = (status: number, code: string): Fault => ({
  kind: "answer-at-once",
  status,
  text: `<?xml version="1.0"?><Error><Code>${code}</Code><Message>${code}</Message></Error>`,
  headers: { "content-type": "application/xml" },
});

describe("a bucket with errors", () => {
  let consul: SingleServer;
  let s3: S3Server;
  let proxy: FaultProxy;
  let snapkeep: TestRuntime;
  let nowMs: number;

  beforeAll(async () => {
    [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
    await s3.createBucket(bucket);
    proxy = await startFaultProxy({ target: s3.endpoint });
  });
  afterAll(async () => {
    await proxy?.stop();
    s3?.stop();
    await consul?.stop();
  });
  beforeEach(async () => {
    nowMs = Date.now();
    snapkeep = await startRuntime({
      consulAddress: consul.server.httpAddress,
      clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
    });
    const { accessKeyId, secretAccessKey } = s3;
    const prefix = `installation-${++installations}`;
    const keys = { accessKeyId, secretAccessKey };
    const config = { kind: "s3" as const, bucket, prefix, endpoint: proxy.address, ...keys };
    await snapkeep.execute("copies.saveDestination", { encryption: "none", name: "far", config });
  });
  afterEach(async () => {
    await proxy.clear();
    await snapkeep.remove();
  });

  const copies = async () => {
    await snapkeep.runtime.copy();
    return (await snapkeep.execute("copies.list", {})).rows;
  };

  it.each<[string, string, Fault, RegExp]>([
    ["is overloaded", "PUT", refusal(503, "SlowDown"), /The service is overloaded/],
    ["fails", "PUT", refusal(500, "InternalError"), /InternalError/],
    ["doesn't know the key any more", "PUT", refusal(400, "ExpiredToken"), /has expired/],
    [
      "cuts what is sent",
      "PUT",
      { kind: "cut-request", when: { afterBytes: 1_000 } },
      /The connection was lost/,
    ],
    [
      "has it all and doesn't say so",
      "PUT",
      { kind: "cut-request", when: "after-body" },
      /The connection was lost/,
    ],
    [
      "gives half of it",
      "GET",
      { kind: "cut-response", at: { afterBytes: 1_000 }, ending: "clean" },
      /The copy doesn't match the archive/,
    ],
    [
      "breaks off",
      "GET",
      { kind: "cut-response", at: { afterBytes: 1_000 }, ending: "reset" },
      /Could not read the whole copy/,
    ],
    [
      "gives something else",
      "GET",
      { kind: "flip-response-bit", atByte: 1_000 },
      /The copy doesn't match the archive/,
    ],
  ])("that %s has no copy until it has a good one", async (_words, method, fault, text) => {
    await proxy.use(fault, { method, path: `/${bucket}/` });
    const taken = await snapkeep.takeIndexed();
    expect(taken.state).toBe("verified");
    expect(await copies()).toMatchObject([{ state: "waiting", text: expect.stringMatching(text) }]);
    await proxy.clear();
    nowMs += dayMs;
    expect(await copies()).toMatchObject([{ snapshotId: taken.id, state: "good", text: null }]);
  });

  async function alertsAfter(ms: number): Promise<string[]> {
    nowMs += ms;
    await snapkeep.runtime.copy();
    await snapkeep.runtime.watch();
    const { alarms } = await snapkeep.execute("alerts.list", {});
    return alarms
      .filter((one) => one.condition === "copies" && one.endedAt === null)
      .map(({ title }) => title);
  }

  it.each([
    ["everything", {}],
    ["copies", { method: "PUT" }],
  ])("that works again after a day of refusing %s gets its copies at once", async (_, requests) => {
    await copies();
    await proxy.use(refusal(403, "AccessDenied"), { ...requests, path: `/${bucket}/` });
    await snapkeep.takeIndexed();
    await copies();
    const outage = await alertsAfter(25 * hourMs);
    expect(outage).toEqual([expect.stringContaining("Copies to far have failed")]);
    await proxy.clear();
    await snapkeep.takeIndexed();
    expect(await alertsAfter(0)).toEqual([]);
    expect(await alertsAfter(hourMs)).toEqual([]);
  });

  it("that refuses once is retried at once", async () => {
    await proxy.use(refusal(503, "SlowDown"), { method: "PUT", path: `/${bucket}/`, times: 1 });
    await snapkeep.takeIndexed();
    expect(await copies()).toMatchObject([{ state: "good" }]);
  });

  it("that can't be read doesn't mark a copy as damaged, and no bad copy replaces an archive", async () => {
    const taken = await snapkeep.takeIndexed();
    expect(await copies()).toMatchObject([{ state: "good" }]);
    await proxy.use({ kind: "cut-response", at: { afterBytes: 1_000 }, ending: "reset" }, { method: "GET" });
    nowMs += 31 * dayMs;
    expect(await copies()).toMatchObject([{ state: "good" }]);
    await proxy.clear();
    await proxy.use({ kind: "flip-response-bit", atByte: 1_000 }, { method: "GET" });
    rmSync(snapkeep.archivePath(taken.id));
    await snapkeep.execute("snapshots.archive", { id: taken.id });
    await snapkeep.runtime.copy();
    expect((await snapkeep.execute("snapshots.get", { id: taken.id })).state).toBe("corrupt");
    expect(existsSync(snapkeep.archivePath(taken.id))).toBe(false);
  });

  it("that keeps refusing a copy stops counting it, and an alert names the cause until it can be read", async () => {
    const { id } = await snapkeep.takeIndexed();
    await copies();
    const titles = async () => {
      await snapkeep.runtime.watch();
      const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
      return alerts.filter(({ condition, endedAt }) => condition === "copies" && endedAt === null);
    };
    await proxy.use(refusal(403, "InvalidObjectState"), { method: "GET", path: new RegExp(id) });
    nowMs += 30 * dayMs + 1;
    expect(await copies()).toMatchObject([{ state: "good" }]);
    nowMs += hourMs;
    expect(await copies()).toMatchObject([{ state: "unreadable" }]);
    expect(await titles()).toMatchObject([
      {
        title: "A copy of dc1 in default can't be used.",
        detail: expect.stringContaining("such as Glacier"),
      },
    ]);
    await proxy.clear();
    nowMs += dayMs;
    expect(await copies()).toMatchObject([{ state: "good", text: null }]);
    expect(await titles()).toEqual([]);
  });

  it("that can't be listed still gets copies, and an alert says that nothing is deleted", async () => {
    await proxy.use(refusal(403, "AccessDenied"), { method: "GET", path: /\/far-away\/(\?|$)/ });
    await snapkeep.takeIndexed();
    expect(await copies()).toMatchObject([{ state: "good" }]);
    nowMs += dayMs;
    await copies();
    nowMs += hourMs;
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    expect(alerts.map(({ title }) => title)).toContain("The files in far can't be listed.");
  });

  it("whose address responds to every request with a web page is put on hold", async () => {
    await proxy.use({ kind: "answer-at-once", status: 200, text: "<html>Sign in</html>", headers: {} });
    await snapkeep.takeIndexed();
    expect(await copies()).toMatchObject([
      { state: "waiting", text: expect.stringContaining("marker file") },
    ]);
  });

  it("that fails for one copy is still used for the others", async () => {
    const [one, two] = [await snapkeep.takeIndexed(), await snapkeep.takeIndexed()];
    await copies();
    await proxy.use(refusal(403, "AccessDenied"), { method: "GET", path: new RegExp(one.id) });
    nowMs += 31 * dayMs;
    await copies();
    await copies();
    const after = await copies();
    const of = (id: string) => after.find(({ snapshotId }) => snapshotId === id);
    expect(of(one.id)).toMatchObject({
      state: "good",
      text: expect.stringContaining("doesn't have permission"),
    });
    expect(of(two.id)).toMatchObject({ checkedAt: new Date(nowMs).toISOString(), text: null });
  });
});
