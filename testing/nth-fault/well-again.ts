import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { dc1, hourly, type World } from "./world.ts";

const sha256Of = (file: string): string => createHash("sha256").update(readFileSync(file)).digest("hex");
const expectNone = (what: string, found: readonly unknown[]) =>
  expect(found, `${what} (${found})`).toEqual([]);

/** Lets time pass without a restart. @throws if something is still wrong after a day. */
export async function expectWellAgain(world: World, { backsUp }: { backsUp: boolean }): Promise<void> {
  async function check(): Promise<void> {
    await world.nextHour(backsUp ? ["database backups", ...hourly] : hourly);
    await expectStored(world);
    await expectCalm(world);
  }
  const checkAfter = (ms: number) => async () => {
    world.pass(ms);
    await world.turn(...workerNames);
    await check();
  };
  await check()
    .catch(checkAfter(20 * minuteMs))
    .catch(checkAfter(dayMs));
}

/** Checks that the database matches the files on the disks, and that no work is left half done. */
async function expectStored({ prisma, snapkeep, clock, copiesFolder }: World): Promise<void> {
  const snapshots = await prisma.snapshot.findMany({ where: { state: { not: "failed" } } });
  const copies = await prisma.copy.findMany({ where: { state: { not: "expired" } } });
  const states = [...snapshots, ...copies].map(({ state }) => state);
  expectNone(
    "unfinished snapshots and copies",
    states.filter((one) => one !== "verified" && one !== "good"),
  );
  const latestMs = Math.max(...snapshots.map(({ takenAt }) => takenAt.getTime()));
  expect(clock.nowMs() - latestMs, "the age of the latest snapshot").toBeLessThan(hourMs);
  for (const { id, archiveSha256 } of snapshots) {
    expect(sha256Of(snapkeep().archivePath(id)), "the checksum of an archive").toBe(archiveSha256);
    expect(
      copies.some(({ snapshotId }) => snapshotId === id),
      "a snapshot has a copy",
    ).toBe(true);
  }
  for (const { objectName, sha256 } of copies)
    expect(sha256Of(path.join(copiesFolder, objectName)), "the checksum of a copy").toBe(sha256);
  const listed = new Set(snapshots.map(({ id }) => `${id}.snap`));
  expectNone(
    "stray files",
    snapkeep()
      .archiveFiles()
      .filter((name) => !listed.has(name)),
  );
  const sweep = await prisma.retentionRun.findFirst({ orderBy: { at: "desc" } });
  expect(sweep?.text ?? "", "what retention couldn't delete").not.toContain("kept:");
}

/** Checks that the status is green, heartbeats arrive, and the channel has no open incident. */
async function expectCalm({ prisma, snapkeep, receiver }: World): Promise<void> {
  const alerts = await prisma.alarm.findMany({ where: { endedAt: null, severity: { not: "notice" } } });
  expectNone(
    "open alerts",
    alerts.map(({ title, detail }) => `${title} ${detail}`),
  );
  const { verdict } = await snapkeep().execute("datacenters.get", dc1);
  expect(verdict.tone, `${verdict.headline}. ${verdict.sentence}`).toBe("good");
  const { channels } = await snapkeep().execute("alerts.channels", {});
  expect(channels.find(({ kind }) => kind === "heartbeat")?.last?.state, "the last ping").toBe("sent");
  expect(await prisma.delivery.count({ where: { state: "waiting" } }), "waiting notifications").toBe(0);
  const incidents = [...new Map(receiver.received.map((one) => [one.key, one])).values()];
  expectNone(
    "open incidents",
    incidents.filter(({ kind }) => kind !== "resolved").map(({ title }) => title),
  );
}
