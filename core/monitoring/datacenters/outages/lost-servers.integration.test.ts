// The only server is lost again and again, and an empty one takes its address. Without ACLs, it gets a snapshot first.
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { readPage } from "#testing/manual.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";
import { startWebhookReceiver } from "#testing/servers/webhook-receiver.ts";
import { waitFor } from "#testing/wait-for.ts";

const dc = { clusterId, datacenter: "dc1" };

async function openScene(hasAcls: boolean) {
  const consul = await startConsulServer({ dev: true, ...(hasAcls && { acl: true }) });
  onTestFinished(consul.stop);
  const pager = await startWebhookReceiver();
  onTestFinished(pager.stop);
  const rules = /<<'RULES'\n(.*?)\nRULES/s.exec(readPage("consul-token.md"))?.[1] ?? "";
  let aheadMs = 0;
  const snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    token: hasAcls ? await createToken(consul.target(), "snapkeep", rules) : null,
    env: quickRestores,
    clock: { nowMs: () => Date.now() + aheadMs, monotonicMs: () => performance.now() + aheadMs },
  });
  onTestFinished(snapkeep.remove);
  await snapkeep.execute("alerts.saveChannel", { name: "pager", config: pager.config });

  const until = (what: string, isWanted: (health: DatacenterPage["health"]) => boolean) =>
    waitFor(what, async () => isWanted((await snapkeep.execute("datacenters.check", dc)).health) || null, {
      intervalMs: 500,
    });
  async function take(): Promise<string> {
    await until("a readable leader", ({ servers }) => servers !== undefined);
    const { id } = await waitFor("a good snapshot", async () => {
      const snapshot = await snapkeep.take();
      return snapshot.state === "verified" ? snapshot : null;
    });
    await snapkeep.runtime.summarize();
    await snapkeep.runtime.checkLive();
    await snapkeep.runtime.watch();
    return id;
  }
  async function loseServer(): Promise<void> {
    await consul.server.kill();
    await until("the outage", ({ state }) => state === "unreachable");
    aheadMs += minuteMs;
    await snapkeep.runtime.watch();
  }
  async function confirmLoss(): Promise<void> {
    await take();
    aheadMs += 2 * minuteMs;
    await take();
  }
  async function startEmptyServer(): Promise<void> {
    await consul.server.restart();
    await consul.waitUntilReady();
    if (hasAcls) await until("a rejected token", ({ tokenProblem }) => tokenProblem !== undefined);
    else await confirmLoss();
  }
  /** The critical alerts that the pager got since the last call. */
  const newPages = () =>
    pager.received.splice(0).filter(({ kind, severity }) => kind !== "resolved" && severity === "critical");
  return { consul, snapkeep, take, loseServer, startEmptyServer, newPages };
}

it.each([
  ["with ACLs", true, ["unreachable"]],
  // Records that stay missing for two minutes are a loss, which has an alert of its own.
  ["without ACLs", false, ["unreachable", "removal"]],
])("%s, each outage pages once, and only an older file leaves an offer", async (_, hasAcls, conditions) => {
  const { consul, snapkeep, take, loseServer, startEmptyServer, newPages } = await openScene(hasAcls);
  const target = consul.target();
  await writeKeys(
    target,
    Array.from({ length: 30 }, (_, at) => ({ key: `shop/${at}`, value: "" })),
  );
  let lastKey: string | undefined;

  for (const way of ["by Snapkeep", "the latest file", "an older file"]) {
    await writeKey(target, "password", "leaked");
    const older = await fetchArchive(target);
    await writeKey(target, "password", "rotated");
    const goodId = await take();
    await loseServer();
    await startEmptyServer();
    if (way === "by Snapkeep") {
      const input = { repair: true, ...(hasAcls && { token: target.token }) };
      expect(await restoreWords(() => snapkeep, goodId).restore(input)).toMatchObject({ state: "succeeded" });
    } else {
      const file = way === "an older file" ? older : readFileSync(snapkeep.archivePath(goodId));
      await callConsul(target, "PUT", "/v1/snapshot", file);
    }
    const password = await waitFor("the password", () => readKey(target, "password"));
    await take();

    const { offer } = await snapkeep.execute("datacenters.get", dc);
    const open = (await snapkeep.execute("alerts.list", {})).alarms.filter(
      ({ endedAt, severity }) => endedAt === null && severity !== "notice",
    );
    const pages = newPages();
    lastKey = pages[0]?.key;
    expect(
      pages.map(({ condition }) => condition),
      way,
    ).toEqual(conditions);
    expect([password, offer?.snapshotId, open.map(({ condition }) => condition).sort()], way).toEqual(
      way === "an older file" ? ["leaked", goodId, ["unreachable", "went-back"]] : ["rotated", undefined, []],
    );
  }

  // The offer keeps the last alert open.
  await loseServer();
  expect(newPages()).toMatchObject([
    { kind: "raised", condition: "unreachable", key: expect.not.toBeOneOf([lastKey]) },
  ]);
});
