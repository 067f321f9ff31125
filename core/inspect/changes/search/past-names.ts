// Looks up in earlier snapshots since when a name has existed.
import { isAmong, type KeyTest, keyNamesIn } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { snapshotInventory } from "../losses/inventory.ts";
import { wasLargeAt } from "../losses/loss.ts";
import { type MissingRecord, missingRecordKey } from "../losses/missing.ts";
import { recordNamesIn } from "../losses/record-names.ts";
import type { LossStore } from "../losses/store.ts";
import { remembered } from "../remembered.ts";
import { youngMs } from "../rule/ages.ts";
import type { Absent } from "./find-absent.ts";
import type { Observation } from "./observation.ts";

type WeekAgo = { lacksKey: KeyTest; lacksRecord: (record: MissingRecord) => boolean };

/** The snapshots since a time that show no large loss, oldest first. */
async function wholeSince(since: Date, observation: Observation, store: LossStore) {
  const large = await store.largeSince(observation, since);
  return (await store.takenBetween(observation, since, observation.at)).filter(
    ({ id, takenAt }) =>
      id !== observation.snapshot?.id && !large.some((loss) => wasLargeAt(loss, takenAt.getTime())),
  );
}

/** Says which absent records the past week's oldest readable snapshot lacks. Without one, none of them is young. */
export async function readWeekAgo(
  absent: Absent,
  observation: Observation,
  store: LossStore,
): Promise<WeekAgo> {
  for (const { id } of await wholeSince(new Date(observation.at.getTime() - youngMs), observation, store)) {
    const index = await observation.open(id);
    const found = index && (await lookUp(absent, index).catch(() => null));
    if (found !== null) return found;
  }
  return { lacksKey: () => false, lacksRecord: () => false };
}

async function lookUp({ keyPaths, records }: Absent, index: ContentsIndex): Promise<WeekAgo> {
  const keys = await keyNamesIn(index, keyPaths);
  const then = snapshotInventory(index);
  const existed = new Set<string>();
  for (const record of records) {
    const { kind, names, permissions } = record;
    const present = await then.names(kind);
    // A token that was rotated yesterday serves an application that is older.
    const hadTwin = permissions !== undefined && (await then.permissions())?.all.has(permissions);
    const entries = record.isItem ? await then.names("config-entry") : null;
    if (hadTwin || names.some((name) => [present, entries].some((set) => set?.has(Buffer.from(name)))))
      existed.add(missingRecordKey(record));
  }
  return {
    lacksKey: (key) => !isAmong(keys, key),
    lacksRecord: (record) => !existed.has(missingRecordKey(record)),
  };
}

/**
 * An item of a config entry has no CreateIndex, and that of its entry would make each preview look old. This finds the
 * index of the last snapshot without it by bisection, or 0 if there is none.
 */
export function createItemIndexes(observation: Observation, store: LossStore) {
  const snapshotsOf = remembered((one: Observation) => wholeSince(new Date(0), one, store));
  const read = remembered(async (id: string | null) => {
    const index = await observation.open(id);
    return index && { lastIndex: index.facts.lastIndex, names: await recordNamesIn(index, "config-entry") };
  });

  return async ({ names }: MissingRecord): Promise<number> => {
    const snapshots = await snapshotsOf(observation);
    let found = 0;
    for (let from = 0, to = snapshots.length; from < to; ) {
      const middle = Math.floor((from + to) / 2);
      const then = await read(snapshots[middle]?.id ?? null).catch(() => null);
      if (names.some((name) => then?.names.has(Buffer.from(name)))) to = middle;
      else {
        from = middle + 1;
        found = then?.lastIndex ?? found;
      }
    }
    return found;
  };
}
