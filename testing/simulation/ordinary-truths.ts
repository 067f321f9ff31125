import { readdirSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import type { DestinationList } from "#core/backup/destinations/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { waitFor } from "../wait-for.ts";
import { archivesIn, copied, type Disk, disks, type OrdinaryWorld, theirs } from "./ordinary-world.ts";

// The conditions that must always be true, whatever administrators do.

type Taken = {
  id: string;
  sha256: string;
  /** A user has deleted it, or a rule may have. */
  mayGo: boolean;
  /** A user has deleted it. */
  wasDeleted: boolean;
  atHours: number;
  wasCopied: boolean;
  /** A fault has destroyed its last archive. */
  isLost: boolean;
  /** A user has pinned it, also if the database has forgotten that. */
  isPinned: boolean;
};
/** The events from an administrator's point of view. */
export type Model = {
  taken: Taken[];
  /** The weakest rule that was ever set. null: there was none. */
  rule: { last: number; leastDays: number } | null;
  clusterId: string | null;
  /** An old database was restored, which doesn't contain later snapshots. */
  forgets: boolean;
  /** Archives written by another program. */
  foreign: number;
  replicas: number;
  /** The time of the last step that wasn't a snapshot. */
  calmSinceHours: number;
  /** The locations where each destination worked. */
  used: Set<string>;
  /** The alerts about unmounted disks that were open after the last step. */
  unmountedAlerts: string[];
  /** The latest snapshot at the time when a destination was added. */
  addedAfter: Map<string, number>;
};
export const newModel = (clusterId: string): Model => ({
  taken: [],
  rule: null,
  clusterId,
  forgets: false,
  foreign: 0,
  replicas: 0,
  calmSinceHours: 0,
  used: new Set(),
  unmountedAlerts: [],
  addedAfter: new Map(),
});

export type Destination = DestinationList["destinations"][number] & { folder: string; disk: Disk };

export async function destinationsOf(world: OrdinaryWorld): Promise<Destination[]> {
  const { destinations } = await world.snapkeep.execute("copies.destinations", {});
  return destinations.flatMap((one) => {
    const folder = one.placeFields.path ?? "";
    const disk = disks.find((each) => `${folder}/`.startsWith(`${world.mountPoint(each)}/`));
    return disk === undefined ? [] : [{ ...one, folder, disk }];
  });
}

async function settle({ snapkeep }: OrdinaryWorld): Promise<void> {
  await snapkeep.runtime.copy();
  await snapkeep.runtime.sweep();
  await snapkeep.runtime.copy();
  await snapkeep.runtime.watch();
}

export async function checkTruths(model: Model, world: OrdinaryWorld): Promise<void> {
  await settle(world);
  const { snapkeep } = world;
  const rows = await snapkeep.listRows();
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  const isTold = alerts.some(({ condition, endedAt }) => condition === "copies" && endedAt === null);
  const destinations = await destinationsOf(world);
  const here = await archivesIn(path.join(world.dataFolder, "archives"));
  const stored = new Map<string, Set<string>>();
  for (const { id, folder } of destinations) stored.set(id, await archivesIn(folder, world.kitsOf(id)));
  const isStored = (sha256: string): boolean => [...stored.values()].some((files) => files.has(sha256));
  const isCalm = world.passedHours - model.calmSinceHours >= 25;
  const view = { model, world, rows, destinations, isTold, stored };

  for (const { id, state, awayAt } of rows) {
    const { sha256, isLost } = model.taken.find((one) => one.id === id) ?? {};
    // A destination is listed once a day.
    if (state !== "verified" || sha256 === undefined || (isLost && !isCalm)) continue;
    const canBeOpened = awayAt === null ? here.has(sha256) : isStored(sha256);
    expect(canBeOpened || isTold, `${id} is verified, and can't be opened`).toBe(true);
  }
  for (const one of model.taken) one.wasCopied ||= isStored(one.sha256);
  await checkGone(view, here);
  checkDisks(view);
  checkUnresolved(view, alerts);
  if (isCalm) {
    await checkCopied(view);
    checkFound(view);
  }
  await checkListed(view);
}

type View = {
  model: Model;
  world: OrdinaryWorld;
  rows: Awaited<ReturnType<OrdinaryWorld["snapkeep"]["listRows"]>>;
  destinations: Destination[];
  isTold: boolean;
  stored: ReadonlyMap<string, ReadonlySet<string>>;
};

/** Nothing disappeared without a user or rule, and deleted snapshots are gone. */
async function checkGone({ model, world, rows, destinations }: View, here: ReadonlySet<string>) {
  const everywhere = new Set(here);
  for (const disk of disks)
    for (const folder of [world.mountPoint(disk), `${world.mountPoint(disk)}.aside`])
      for (const sha256 of await archivesIn(folder, world.printed)) everywhere.add(sha256);
  const known = new Set(rows.map(({ id }) => id));
  for (const [index, one] of model.taken.entries()) {
    const newer = model.taken.slice(index + 1).filter(({ mayGo }) => !mayGo).length;
    const ageDays = (world.passedHours - one.atHours) / 24;
    const waits =
      !one.wasCopied &&
      ageDays < 13 &&
      destinations.some(({ id, rules }) => rules === null && (model.addedAfter.get(id) ?? index) < index);
    const { rule } = model;
    const isUnwanted = rule !== null && newer >= rule.last && ageDays >= rule.leastDays && !one.isPinned;
    if (!known.has(one.id) && isUnwanted && !waits) one.mayGo = true;
    if (!one.mayGo && !model.forgets) expect([...known], `the history lost ${one.id}`).toContain(one.id);
    if (!one.mayGo && !one.isLost)
      expect(everywhere, `${one.id} is gone, and nobody asked for it`).toContain(one.sha256);
    if (one.wasDeleted && !known.has(one.id))
      expect(here, `${one.id} was deleted, and its archive is still here`).not.toContain(one.sha256);
  }
}

/** An unmounted disk raises an alert, and nothing is written to its mount point. */
function checkDisks({ model, world, destinations, isTold }: View): void {
  for (const { id, disk, folder, hold } of destinations) {
    const key = `${id} ${folder}`;
    if (hold !== null) expect(isTold, `nobody is told that ${id} is on hold`).toBe(true);
    if (world.isMounted(disk)) {
      if (hold === null) model.used.add(key);
      else model.used.delete(key);
      continue;
    }
    expect(readdirSync(world.mountPoint(disk)), "written into the empty mount point").toEqual([]);
    // If only a folder on the disk is missing, it can't be confused with another location, so the alert can take a day.
    if (model.used.has(key) && folder === world.mountPoint(disk))
      expect(hold, `${disk} is missing unnoticed`).not.toBeNull();
  }
}

/** No alert of a destination ends while its disk stays unmounted. */
function checkUnresolved({ model, world, destinations }: View, alerts: readonly AlertView[]): void {
  const causes = destinations
    .filter(({ disk }) => !world.isMounted(disk))
    .map(({ id }) => `destination/${id}`);
  const theirAlerts = alerts.filter(({ cause = "" }) => causes.includes(cause));
  const ended = theirAlerts.filter(
    ({ id, endedAt }) => endedAt !== null && model.unmountedAlerts.includes(id),
  );
  expect(ended, "resolved while the fault lasts").toEqual([]);
  model.unmountedAlerts = theirAlerts.filter(({ endedAt }) => endedAt === null).map(({ id }) => id);
}

/** Datacenters with snapshots stay listed. A new one may need a moment. */
async function checkListed({ model, world, rows }: View): Promise<void> {
  if (model.clusterId === null) return;
  const needed = rows.flatMap((row) => (row.clusterId === model.clusterId ? [row.datacenter] : []));
  const probe = async () => {
    world.pass(1 / 60);
    const { datacenters } = await world.snapkeep.execute("clusters.datacenters", {});
    const listed = datacenters.flatMap((one) => (one.clusterId === model.clusterId ? [one.datacenter] : []));
    return needed.every((one) => one !== null && listed.includes(one)) ? true : null;
  };
  await waitFor("all datacenters with snapshots to be listed", probe, { timeoutMs: 10_000 });
}

/** After a quiet day, the latest snapshot has its copies, or there is an alert. */
async function checkCopied({ model, world, rows, destinations, isTold, stored }: View): Promise<void> {
  const newest = rows.find(({ id }) => model.taken.some((one) => one.id === id));
  if (newest === undefined || newest.clusterId !== model.clusterId || isTold) return;
  const index = model.taken.findIndex(({ id }) => id === newest.id);
  const sha256 = model.taken[index]?.sha256 ?? "";
  // Snapshots from before a destination was added are only copied on request. A destination's rules also count copies
  // of deleted snapshots.
  for (const { id, name, disk, hold, rules } of destinations)
    if (
      rules === null &&
      hold === null &&
      world.isMounted(disk) &&
      (model.addedAfter.get(id) ?? index) < index
    )
      expect(stored.get(id)?.has(sha256), `${newest.id} has no copy in ${name}, and nobody is told`).toBe(
        true,
      );
}

/** After a quiet day, the history contains another program's archives. */
function checkFound({ world, rows, destinations }: View): void {
  const notes = rows.map(({ note }) => note);
  for (const { adopts, disk, folder, hold } of destinations) {
    if (!adopts || hold !== null || !world.isMounted(disk)) continue;
    for (const name of readdirSync(folder))
      if (name.startsWith(theirs) && !name.startsWith(copied))
        expect(notes.join("\n"), `${name} was not found`).toContain(name);
  }
}
