import type { Limit } from "./limits.ts";
import type { Damage } from "./model.ts";
import { typeOf } from "./records.ts";
import type { Scene } from "./scene.ts";

/** The limit that explains why Snapkeep offers none of the snapshots with a lost write. */
export function limitFor({ model }: Scene, { name, kind, snapshotIds }: Damage): Limit | undefined {
  if (!snapshotIds.every(model.showsDeletion)) return undefined;
  if (kind === "revived" && typeOf(name) === "key") return "deletedDuringAccident";
  return snapshotIds.every(model.showsGoingBack) ? "writtenAfterGoingBack" : undefined;
}

/** Damage is a fault, unless a limit of the manual explains it. */
export function reportDamage(scene: Scene, problem: string, damage: Damage, excuse?: Limit): void {
  const { name, kind, snapshotIds } = damage;
  const limit = limitFor(scene, damage) ?? excuse;
  scene.log(`    ${name} is ${kind}, and right in ${snapshotIds.map(scene.labelOf)}: ${limit ?? problem}`);
  if (limit !== undefined) scene.limits.add(limit);
  else scene.faults.add(`${problem}: ${kind} ${typeOf(name)} after ${scene.lastWriters.get(name)}`);
}
