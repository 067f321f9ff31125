import { existsSync } from "node:fs";
import { expect } from "vitest";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { preflightNames } from "#core/restore/full/contract.ts";
import { actAs } from "./points.ts";
import { dc1, hourly, keyCount, type World } from "./world.ts";

/** Something that happens to Snapkeep. Faults only occur in the part that it hands to `faulty`. */
export type Scene = (world: World, faulty: (work: () => Promise<unknown>) => Promise<void>) => Promise<void>;

const reason = "An accident.";
const latestId = async ({ prisma }: World): Promise<string> =>
  (await prisma.snapshot.findFirstOrThrow({ where: { state: "verified" }, orderBy: { takenAt: "desc" } })).id;

const hour: Scene = (world, faulty) =>
  faulty(() => world.nextHour([...new Set([...hourly, ...workerNames])]));

const start: Scene = async (world, faulty) => {
  const stopped = world.snapkeep();
  await stopped.stop();
  await faulty(world.start);
  // A service manager repeats a start that fails.
  if (world.snapkeep() === stopped) await world.start();
};

const loss: Scene = async (world, faulty) => {
  const { archivePath, execute } = world.snapkeep();
  const lastFull = archivePath(await latestId(world));
  await world.deleteKeys();
  await faulty(async () => {
    await world.lookTwice();
    await world.nextHour(["schedules", "summaries"]);
  });
  await world.nextHour();
  await world.lookTwice();
  const told = world.receiver.received.filter(({ condition }) => condition === "removal");
  expect([...new Set(told.map(({ kind }) => kind))], "messages about the wipe").toEqual(["raised"]);
  expect(existsSync(lastFull), "the snapshot before the wipe exists").toBe(true);
  expect((await execute("datacenters.get", dc1)).verdict.tone, "the page after the wipe").toBe("bad");
  await world.writeKeys("good");
  await world.lookTwice();
};

/** Runs a restore to its end. @returns a function that reads its state. */
type Restore = (world: World, snapshotId: string) => Promise<() => Promise<{ state: string } | null>>;

const restoreAll: Restore = async ({ snapkeep, jobsEnded, prisma }, snapshotId) => {
  actAs("preflight");
  const preflight = await snapkeep().execute("restores.startPreflight", { ...dc1, snapshotId });
  await jobsEnded();
  actAs("restore");
  const consent = {
    preflightId: preflight.id,
    accepted: [...preflightNames],
    confirmDatacenter: "dc1",
    reason,
  };
  const { id } = await snapkeep().execute("restores.start", { ...dc1, snapshotId, ...consent });
  await jobsEnded();
  return () => prisma.restore.findUnique({ where: { id } });
};

const restoreKeys: Restore = async ({ snapkeep, jobsEnded, prisma }, snapshotId) => {
  actAs("plan");
  const { id } = await snapkeep().execute("recoveries.plan", {
    ...dc1,
    snapshotId,
    selections: [{ prefix: "config/" }],
  });
  await jobsEnded();
  actAs("apply");
  await snapkeep().execute("recoveries.apply", { id, reason });
  await jobsEnded();
  return () => prisma.recovery.findUnique({ where: { id } });
};

/** A restore may fail, but it has to say what it did, and a second one has to work. */
const restoring =
  (restore: Restore, success: string): Scene =>
  async (world, faulty) => {
    const snapshotId = await latestId(world);
    await world.writeKeys("bad");
    let read: Awaited<ReturnType<Restore>> = async () => null;
    await faulty(async () => {
      read = await restore(world, snapshotId);
    });
    await world.jobsEnded();
    const state = (await read())?.state ?? "refused";
    if (state === "failed" || state === "refused")
      expect(await world.countKeys("good"), `keys written by a restore that is ${state}`).toBe(0);
    if (state !== success) {
      await world.writeKeys("bad");
      await restore(world, snapshotId);
    }
    expect(await world.countKeys("good"), `keys that are back, after a first try that is ${state}`).toBe(
      keyCount,
    );
  };

export const scenes = {
  hour,
  start,
  loss,
  full: restoring(restoreAll, "succeeded"),
  partial: restoring(restoreKeys, "applied"),
};
