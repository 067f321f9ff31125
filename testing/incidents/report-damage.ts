import type { Limit } from "./limits.ts";
import type { Damage } from "./model.ts";
import { typeOf } from "./records.ts";
import type { Scene } from "./scene.ts";

function limitFor({ model, excuses }: Scene, { name, kind, snapshotIds }: Damage): Limit | undefined {
  if (kind === "revived" && typeOf(name) === "key" && snapshotIds.every(model.showsDeletion))
    return "deletedDuringAccident";
  return excuses.get(name);
}

/** Damage is a fault, unless a limit of the manual explains it. */
export function reportDamage(scene: Scene, problem: string, damage: Damage): void {
  const { name, kind, snapshotIds } = damage;
  const limit = limitFor(scene, damage);
  scene.log(`    ${name} is ${kind}, and right in ${snapshotIds.map(scene.labelOf)}: ${limit ?? problem}`);
  if (limit !== undefined) scene.limits.add(limit);
  else scene.faults.add(`${problem}: ${kind} ${typeOf(name)} after ${scene.lastWriters.get(name)}`);
}
