// Looks up in earlier snapshots since when a name has existed.
import { isKeyInNameSet, type KeyTest, readIndexKeyNames } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { createSnapshotInventory } from "../losses/inventory.ts";
import { wasLargeAtTime } from "../losses/loss.ts";
import { type MissingRecord, toMissingRecordKey } from "../losses/missing.ts";
import { readRecordNameSet } from "../losses/record-names.ts";
import type { LossStore } from "../losses/store.ts";
import { youngRecordMs } from "../rule/ages.ts";
import type { AbsentRecords } from "./find-absent.ts";
import type { Observation } from "./observation.ts";

type AbsentNames = Pick<AbsentRecords, "keyPaths" | "records">;
type WeekAgo = {
  index: ContentsIndex | null;
  lacksKey: KeyTest;
  lacksRecord: (record: MissingRecord) => boolean;
};

/** The snapshots since a time that show no large loss, oldest first. */
async function listCompleteSnapshots(since: Date, observation: Observation, store: LossStore) {
  const largeLosses = await store.listLargeSince(observation, since);
  return (await store.listTakenBetween(observation, since, observation.at)).filter(
    ({ id, takenAt }) =>
      id !== observation.snapshot?.id && !largeLosses.some((loss) => wasLargeAtTime(loss, takenAt.getTime())),
  );
}

/** Says which absent records the past week's oldest readable snapshot lacks. Without one, none of them is young. */
export async function readWeekOldPresence(
  absent: AbsentNames,
  observation: Observation,
  store: LossStore,
): Promise<WeekAgo> {
  for (const { id } of await listCompleteSnapshots(
    new Date(observation.at.getTime() - youngRecordMs),
    observation,
    store,
  )) {
    const index = await observation.open(id);
    const weekAgo = index && (await readPastPresence(absent, index).catch(() => null));
    if (weekAgo !== null) return weekAgo;
  }
  return { index: null, lacksKey: () => false, lacksRecord: () => false };
}

async function readPastPresence({ keyPaths, records }: AbsentNames, index: ContentsIndex): Promise<WeekAgo> {
  const keys = await readIndexKeyNames(index, keyPaths);
  const pastState = createSnapshotInventory(index);
  const existed = new Set<string>();
  for (const record of records) {
    const { kind, names, permissions } = record;
    const presentNames = await pastState.readNames(kind);
    // A token that was rotated yesterday serves an application that is older.
    const hadEqualToken =
      permissions !== undefined && (await pastState.readTokenPermissions())?.all.has(permissions);
    const entries = record.isItem ? await pastState.readNames("config-entry") : null;
    if (
      hadEqualToken ||
      names.some((name) => [presentNames, entries].some((set) => set?.has(Buffer.from(name))))
    )
      existed.add(toMissingRecordKey(record));
  }
  return {
    index,
    lacksKey: (key) => !isKeyInNameSet(keys, key),
    lacksRecord: (record) => !existed.has(toMissingRecordKey(record)),
  };
}

/**
 * An item of a config entry has no CreateIndex, and that of its entry would make each preview look old. This finds the
 * index of the last snapshot without it by bisection, or 0 if there is none.
 */
export function createItemCreateIndexFinder(observation: Observation, store: LossStore) {
  const listSnapshotsOnce = memoize((currentObservation: Observation) =>
    listCompleteSnapshots(new Date(0), currentObservation, store),
  );
  const readEntryNames = memoize(async (id: string | null) => {
    const index = await observation.open(id);
    return (
      index && { lastIndex: index.facts.lastIndex, names: await readRecordNameSet(index, "config-entry") }
    );
  });

  return async ({ names }: MissingRecord): Promise<number> => {
    const snapshots = await listSnapshotsOnce(observation);
    let lastAbsentIndex = 0;
    for (let from = 0, to = snapshots.length; from < to;) {
      const middle = Math.floor((from + to) / 2);
      const pastState = await readEntryNames(snapshots[middle]?.id ?? null).catch(() => null);
      if (names.some((name) => pastState?.names.has(Buffer.from(name)))) to = middle;
      else {
        from = middle + 1;
        lastAbsentIndex = pastState?.lastIndex ?? lastAbsentIndex;
      }
    }
    return lastAbsentIndex;
  };
}
