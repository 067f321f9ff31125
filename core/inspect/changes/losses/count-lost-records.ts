import { hashBytes } from "#core/engine/archive/changes/index.ts";
import type { EarlierSnapshot, LossKind } from "../contract.ts";
import type { DatacenterInventory } from "./inventory.ts";
import { type MissingRecordSet, selectShownRecords } from "./missing.ts";

/** How many of a loss's records a snapshot has, by type. Of nodes and services, a loss only knows the first names. */
export async function countLostRecordsPresent(
  snapshot: DatacenterInventory,
  { keys, records, shortfalls }: MissingRecordSet,
): Promise<EarlierSnapshot["parts"]> {
  const absentKeys =
    keys.length === 0 ? keys : ((await snapshot.readNames("kv"))?.findMissingHashes(keys) ?? keys);
  const counts = new Map<LossKind, number>([["kv", (keys.length - absentKeys.length) / hashBytes]]);
  async function countIfPresent(kind: LossKind, name = "", listedAs = kind): Promise<void> {
    if ((await snapshot.readNames(listedAs))?.has(Buffer.from(name)))
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  // A record's other names can belong to another record with the same name, which the plan wouldn't restore.
  for (const { kind, names, isItem } of selectShownRecords(records))
    await (isItem ? countIfPresent(kind, names.at(-1), "config-entry") : countIfPresent(kind, names[0]));
  for (const { kind, names, isOfAgents } of shortfalls)
    if (!isOfAgents) for (const name of names) await countIfPresent(kind, name);
  return [...counts].filter(([, count]) => count !== 0).map(([kind, count]) => ({ kind, count }));
}
