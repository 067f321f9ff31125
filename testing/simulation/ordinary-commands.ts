import * as fc from "fast-check";
import { isAppError } from "#core/kernel/errors.ts";
import { checkTruths, type Destination, type Model } from "./ordinary-truths.ts";
import { disks, type OrdinaryWorld } from "./ordinary-world.ts";

// Helpers for the steps of a story.

export type Step = { name: string; run(model: Model, world: OrdinaryWorld): Promise<void> };

/** A refusal is allowed. The checks afterwards show whether the state is correct. */
export async function unlessRefused<T>(work: Promise<T>): Promise<T | null> {
  try {
    return await work;
  } catch (error) {
    if (isAppError(error) && error.code !== "internal") return null;
    throw error;
  }
}

export const step = (
  name: string,
  run: (model: Model, world: OrdinaryWorld) => Promise<unknown>,
  { isQuiet = false } = {},
): Step => ({
  name,
  async run(model, world) {
    await run(model, world);
    if (!isQuiet) model.calmSinceHours = world.passedHours;
    await checkTruths(model, world);
  },
});

const minute = 1 / 60;
export const disk = fc.constantFrom(...disks);
export const pick = fc.nat(20);
export const one = <T>(all: readonly T[], index: number): T | undefined =>
  all[index % Math.max(all.length, 1)];

/** Rules handle each datacenter separately, and the second one only exists to be lost. */
export async function note(model: Model, world: OrdinaryWorld, id: string): Promise<void> {
  const row = await world.snapkeep.snapshotRow(id);
  if (row?.state !== "verified" || row.datacenter !== "dc1" || model.taken.some((one) => one.id === id))
    return;
  const facts = {
    mayGo: false,
    wasDeleted: false,
    atHours: world.passedHours,
    wasCopied: false,
    isLost: false,
    isPinned: false,
  };
  model.taken.push({ id, sha256: row.archiveSha256 ?? "", ...facts });
}
export async function take(model: Model, world: OrdinaryWorld, datacenter = "dc1"): Promise<void> {
  await world.write();
  world.pass(minute);
  const { clusterId } = model;
  if (clusterId === null) return;
  await note(model, world, (await world.snapkeep.take({ clusterId, datacenter })).id);
  await world.snapkeep.runtime.summarize();
}
/** Changes a destination like its form: all other settings stay. */
export function change(
  world: OrdinaryWorld,
  { id, name, clusterId, adopts, giveUpDays }: Destination,
  to: { folder?: string; givesUp?: boolean },
): Promise<{ id: string } | null> {
  const config = to.folder === undefined ? {} : { config: { kind: "folder" as const, path: to.folder } };
  return unlessRefused(
    world.snapkeep.execute("copies.saveDestination", {
      id,
      name,
      clusterId,
      adopts,
      giveUpDays: to.givesUp === undefined ? giveUpDays : to.givesUp ? 0 : null,
      ...config,
    }),
  );
}
