import { randomBytes } from "node:crypto";
import { copyFileSync, readdirSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type ConsulCluster, startConsulCluster } from "#testing/consul-cluster.ts";
import { type ConsulTarget, callConsul, writeKey } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { noteSecret } from "#testing/evidence.ts";
import { openRestoreFixture, quickRestores, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { administrator, clusterId, startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically("health", "outages");

const secret = `whsec_${Buffer.from("a secret of at least 24 bytes").toString("base64")}`;

let receiver: Server;
let received: string[] = [];
beforeAll(async () => {
  receiver = createServer(async (req, res) => {
    let text = "";
    for await (const piece of req) text += String(piece);
    const { type, data } = JSON.parse(text);
    for (const { key } of data.alarms) received.push(`${type} ${key.replace(/\/r-.*/, "")}`);
    res.end();
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
});
beforeEach(() => {
  received = [];
});
afterAll(() => receiver?.close());

const tellMe = (snapkeep: TestRuntime) =>
  snapkeep.execute("alerts.saveChannel", {
    name: "ops",
    config: {
      kind: "webhook",
      url: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`,
      secret,
    },
  });

/** The alerts in the overview. */
async function shown(snapkeep: TestRuntime, caller = userWith("viewer")): Promise<string[]> {
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {}, caller);
  return alerts.flatMap(({ severity, condition, endedAt }) =>
    endedAt === null ? [`${severity} ${condition}`] : [],
  );
}

describe("a datacenter that loses its leader", () => {
  let consul: ConsulCluster;
  let snapkeep: TestRuntime;
  let aheadMs = 0;

  beforeAll(async () => {
    consul = await startConsulCluster({ servers: 2 });
    snapkeep = await startRuntime({
      consulAddress: consul.target().httpAddress,
      clock: { nowMs: () => Date.now() + aheadMs, monotonicMs: () => performance.now() },
    });
    await snapkeep.take();
  });
  afterAll(async () => {
    await snapkeep?.remove();
    await consul?.stop();
  });

  it("is reported as having no leader on the page and in the message, and not as a failed snapshot", async () => {
    await tellMe(snapkeep);
    // This notice about two voters stays open while Snapkeep can't check the servers.
    await expect.poll(() => shown(snapkeep)).toEqual(["notice servers"]);
    const other = consul.servers[1];
    await other?.kill();
    // The check runs on its own.
    await waitFor("the page to say so", async () =>
      (await shown(snapkeep)).sort().join() === "notice no-leader,notice servers" ? true : null,
    );
    expect(received).toEqual([]);
    expect(await snapkeep.take()).toMatchObject({ state: "failed", failureCode: "consul_no_leader" });
    aheadMs += minuteMs;
    await snapkeep.runtime.watch();
    expect(received).toEqual([`alarm.raised ${clusterId}/dc1/no-leader`]);
    expect(await shown(snapkeep)).toEqual(["critical no-leader", "notice servers"]);

    await other?.restart();
    await consul.waitUntilReady();
    aheadMs += minuteMs;
    await waitFor("the end", async () => (received.length > 1 ? true : null));
    await snapkeep.runtime.watch();
    expect(received.slice(1)).toEqual([`alarm.resolved ${clusterId}/dc1/no-leader`]);
    expect(await shown(snapkeep)).not.toContain("warning failing");
  });
});

describe("of restores and drills", () => {
  let fixture: RestoreFixture;
  let laterMs = 0;
  beforeAll(async () => {
    const { path: program } = await findConsul({ fetch: true });
    fixture = await openRestoreFixture(async () => undefined, {
      env: { ...quickRestores, CONSUL_BIN: program },
      clock: { nowMs: () => Date.now() + laterMs, monotonicMs: () => performance.now() + laterMs },
    });
    await tellMe(fixture.snapkeep());
  });
  afterAll(() => fixture?.close());

  it("a failed drill is alerted", async () => {
    const snapkeep = fixture.snapkeep();
    const archive = writeArchive({ records: [{ type: 60, value: { A: 1 } }] });
    const snapshotId = await uploadArchive(snapkeep, archive, { clusterId, datacenter: "dc1" });
    const { id } = await snapkeep.execute("drills.start", { snapshotId });
    await waitFor("the drill to end", async () =>
      (await snapkeep.execute("drills.get", { id })).state === "failed" ? true : null,
    );
    await snapkeep.runtime.watch();
    expect(received).toContain(`alarm.raised ${clusterId}/dc1/drill`);
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    expect(alerts.find(({ condition }) => condition === "drill")?.action).toMatchObject({
      href: `/drills/${id}`,
    });
    const { text } = await snapkeep.runtime.metrics(null, {});
    expect(text).toContain(
      'snapkeep_condition{cluster="default",datacenter="dc1",condition="drill",severity="warning"} 1',
    );
  });

  it("a restore with an unknown outcome causes an alert for users who may see restores there", async () => {
    const snapkeep = fixture.snapkeep();
    const input = await fixture.inputWithoutSafety();
    await fixture.mark("kept");
    await fixture.proxy.use(
      { kind: "cut-request", when: "before-body" },
      { method: "PUT", path: "/v1/snapshot" },
    );
    expect(await fixture.restore(input)).toMatchObject({ state: "unknown" });
    await fixture.proxy.clear();
    await snapkeep.runtime.watch();
    expect(received).toContain(`alarm.raised ${clusterId}/dc1/restore`);
    expect(await shown(snapkeep)).toContain("critical restore");
    expect(await shown(snapkeep, userWith("viewer", { clusterId, datacenter: "dc2" }))).not.toContain(
      "critical restore",
    );
    const retry = await fixture.input();
    await fixture.mark("still kept");
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 500, text: "disk is gone" },
      { method: "PUT", path: "/v1/snapshot" },
    );
    expect(await fixture.restore(retry)).toMatchObject({ state: "failed", verdict: "safety" });
    await fixture.proxy.clear();
    await snapkeep.runtime.watch();
    expect(await shown(snapkeep)).toContain("critical restore");
    received = [];
    expect(await fixture.restore()).toMatchObject({ state: "succeeded" });
    await snapkeep.runtime.watch();
    expect(received).toContain(`alarm.resolved ${clusterId}/dc1/restore`);
  });

  it("an expiring token, an unusual size and copies on hold are in the overview, too", async () => {
    const snapkeep = fixture.snapkeep();
    const dc1 = fixture.consul.primary.target();
    const { SecretID: token } = await callConsul<{ SecretID: string }>(dc1, "PUT", "/v1/acl/token", {
      Policies: [{ Name: "global-management" }],
      ExpirationTTL: "12h",
    });
    const { id } = await snapkeep.execute("clusters.create", {
      name: "short",
      addresses: [dc1.httpAddress],
      token: noteSecret(token),
    });
    const folder = makeTempFolder("snapkeep-on-hold-");
    await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "disk",
      config: { kind: "folder", path: folder },
    });
    for (let count = 0; count < 4; count++) await snapkeep.take();
    for (const key of ["a", "b", "c", "d"]) await writeKey(dc1, `big/${key}`, randomBytes(400_000));
    await snapkeep.take();
    await snapkeep.runtime.copy();
    for (const name of readdirSync(folder)) rmSync(path.join(folder, name), { recursive: true });
    await snapkeep.runtime.copy();
    await snapkeep.runtime.watch();
    expect((await shown(snapkeep)).join()).not.toContain("token");
    laterMs += 11.5 * 60 * minuteMs;
    await snapkeep.runtime.watch();
    expect(await shown(snapkeep)).toEqual(
      expect.arrayContaining(["warning token", "warning size", "warning copies"]),
    );

    // Consul deletes the session after it ended.
    await callConsul(dc1, "DELETE", `/v1/acl/token/${await accessorOf(dc1, token)}`);
    laterMs += 2 * 60 * minuteMs;
    await snapkeep.runtime.watch();
    expect(await shown(snapkeep)).toContain("warning token");
    const titles = async () => {
      await snapkeep.runtime.watch();
      return (await snapkeep.execute("alerts.list", {})).alarms.map(({ title }) => title).join();
    };
    await expect.poll(titles, { interval: 1_000 }).toContain("rejects Snapkeep's ACL token");
    await snapkeep.execute("clusters.remove", { id });
    removeTempFolder(folder);
  });

  it.each([
    ["http", false],
    ["https", true],
  ])(
    "an expired certificate of a cluster with an %s:// address is alerted: %s",
    async (scheme, isAlerted) => {
      const snapkeep = fixture.snapkeep();
      const authority = await createAuthority();
      const { id } = await snapkeep.execute("clusters.create", {
        name: "expired",
        addresses: [fixture.consul.primary.target().httpAddress.replace("http", scheme)],
        clientCertPem: await authority.expiredPem(),
        clientKeyPem: authority.keyPem,
      });
      await snapkeep.runtime.watch();
      expect((await shown(snapkeep)).includes("warning certificate")).toBe(isAlerted);
      await snapkeep.execute("clusters.remove", { id });
    },
  );

  it("every user sees problems that concern all archives, and only administrators an untrusted proxy", async () => {
    const snapkeep = fixture.snapkeep();
    const [{ id } = { id: "" }] = await snapkeep.listRows();
    copyFileSync(snapkeep.archivePath(id), snapkeep.archivePath("s-00000000tody"));
    snapkeep.runtime.web.noteProxy();
    // A new alert may still get its row.
    for (const _ of ["seen", "told"]) {
      laterMs += 11 * minuteMs;
      await snapkeep.runtime.watch();
    }
    const there = await shown(snapkeep, userWith("viewer", { clusterId, datacenter: "dc2" }));
    expect(there).toContain("warning records");
    expect(there).not.toContain("notice proxy");
    expect(await shown(snapkeep, administrator)).toContain("notice proxy");
  });
});

async function accessorOf(target: ConsulTarget, token: string): Promise<string> {
  const self = await callConsul<{ AccessorID: string }>({ ...target, token }, "GET", "/v1/acl/token/self");
  return self.AccessorID;
}
