import { AsyncLocalStorage } from "node:async_hooks";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { type RunRound, supervision } from "#core/kernel/workers/round-state.ts";
import type { WorkerName } from "#core/kernel/workers/worker-names.ts";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { hideTable, refuseWrites } from "#testing/faults/refuse-writes.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";
import { startWebhookReceiver } from "#testing/servers/webhook-receiver.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically(...workerNames);

const title = "Snapkeep can't keep its alerts up to date.";
let consul: SingleServer;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
beforeEach(() => void vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());
afterAll(() => consul?.stop());

/** Observes the rounds of the next runtime that starts. */
function observeRounds() {
  const running = new Set<WorkerName>();
  const current = new AsyncLocalStorage<WorkerName>();
  const observed =
    (name: WorkerName, runRound: RunRound): RunRound =>
    (work) => {
      running.add(name);
      return current.run(name, runRound, work).finally(() => running.delete(name));
    };
  const spy = vi.spyOn(supervision, "run").mockImplementation(({ enroll }, startWorkers) => {
    spy.mockRestore();
    if (enroll === undefined) throw new Error("A round began before the workers started.");
    return supervision.run({ enroll: (name) => observed(name, enroll(name)) }, startWorkers);
  });
  onTestFinished(() => {
    spy.mockRestore();
    current.disable();
  });
  return { running, current };
}

async function start() {
  let passedMs = 0;
  let diskResponds: Promise<void> | null = null;
  const { running, current } = observeRounds();
  const receiver = await startWebhookReceiver();
  onTestFinished(receiver.stop);
  const snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    clock: { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs },
    aroundStore: (store) => ({
      ...store,
      async readFreeBytes() {
        // Retention would hang some minutes after the check of alerts, and cause a second message.
        if (current.getStore() !== "retention") await diskResponds;
        return store.readFreeBytes();
      },
    }),
  });
  onTestFinished(snapkeep.remove);
  await snapkeep.take();
  await snapkeep.execute("alerts.saveChannel", {
    name: "chat",
    config: receiver.config,
    only: ["workers"],
    repeatHours: 0,
  });
  return {
    ...snapkeep,
    /** Makes pages and the check of alerts wait for the disk. @returns the function that ends this. */
    holdDisk(): () => void {
      let release = (): void => undefined;
      diskResponds = new Promise((resolve) => {
        release = resolve;
      });
      onTestFinished(() => release());
      return () => {
        diskResponds = null;
        release();
      };
    },
    receiver,
    verdict: async () =>
      (await snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" })).verdict,
    /** Lets the workers run, three minutes at a time, until the expectation holds. */
    runUntil: (expectation: () => unknown) =>
      waitFor("the workers", async () => {
        // The clock waits for real work, which would otherwise seem to hang on a busy host.
        expect([...running].filter((name) => name !== "alerts" || diskResponds === null)).toEqual([]);
        passedMs += 3 * minuteMs;
        vi.advanceTimersByTime(3 * minuteMs);
        await expectation();
        return true;
      }),
  };
}

const saying = (words: object) => expect.objectContaining({ condition: "workers", ...words });

it("a worker that keeps failing raises one warning, which ends when it works again", async () => {
  const { dataFolder, receiver, runUntil, verdict } = await start();
  const allow = await refuseWrites(dataFolder, {
    act: "UPDATE",
    table: "Setting",
    when: `NEW."key" = 'time.seen'`,
  });
  await runUntil(() => expect(receiver.received).toMatchObject([{ kind: "raised", severity: "warning" }]));
  await runUntil(async () =>
    expect((await verdict()).headline).toBe("Snapkeep can't save the time by which snapshots age"),
  );
  await allow();
  await runUntil(() => expect(receiver.received).toMatchObject([{ kind: "raised" }, { kind: "resolved" }]));
});

it("a second task that stops reaches the channel, too, as the same alert", async () => {
  const { dataFolder, execute, receiver, runtime, runUntil } = await start();
  await refuseWrites(dataFolder, { act: "UPDATE", table: "Setting", when: `NEW."key" = 'time.seen'` });
  await runUntil(() => expect(receiver.received).toHaveLength(1));
  await refuseWrites(dataFolder, { act: "INSERT", table: "ScheduleRun" });
  await execute("schedules.save", { clusterId, cron: "*/15 * * * *" });
  await runUntil(() => expect(receiver.received).toHaveLength(2));
  await runtime.watch();
  expect(receiver.received).toMatchObject([
    { kind: "raised", key: "workers" },
    { kind: "raised", key: "workers", title: "Snapkeep can't take scheduled snapshots." },
  ]);
});

it("a search for losses that keeps failing reaches the channel, and is tried again", async () => {
  const { dataFolder, receiver, runUntil, take } = await start();
  const allow = await refuseWrites(dataFolder, { act: "INSERT", table: "SnapshotAges" });
  await take();
  await runUntil(() =>
    expect(receiver.received).toEqual([saying({ title: "Snapkeep can't search new snapshots for losses." })]),
  );
  await allow();
  await runUntil(() => expect(receiver.received).toMatchObject([{ kind: "raised" }, { kind: "resolved" }]));
});

it("a check of alerts that hangs reaches pages, channels and /healthz", async () => {
  const { execute, holdDisk, receiver, runtime, runUntil, verdict } = await start();
  const release = holdDisk();
  await runUntil(() => expect(receiver.received).toEqual([saying({ kind: "raised", title })]));
  expect((await execute("alerts.list", {})).alarms).toContainEqual(saying({ title, endedAt: null }));
  expect(await verdict()).toMatchObject({ tone: "warning", label: "Background work stopped" });
  expect(await runtime.readiness.alive()).toContain("Alert checks have made no progress for 30 minutes.");
  release();
  await runUntil(() => expect(receiver.received).toMatchObject([{ kind: "raised" }, { kind: "resolved" }]));
  expect((await runtime.readiness.alive()).join()).not.toContain("alerts");
});

it("a check of alerts that can save nothing shows on pages, and /healthz asks for no restart", async () => {
  const { dataFolder, execute, runtime, runUntil } = await start();
  await refuseWrites(dataFolder, { act: "INSERT", table: "Alarm" });
  await hideTable(dataFolder, "Approval");
  await runUntil(async () =>
    expect((await execute("alerts.list", {})).alarms).toContainEqual(saying({ title })),
  );
  expect((await runtime.readiness.alive()).join()).not.toContain("alerts");
});
