// Reads what `judgeByAge` has to know about a deletion, and applies its answer to losses.
import {
  createNameSet,
  findMissingKeys,
  isAmong,
  keyNamesIn,
  type ListedKey,
  listKeys,
} from "#core/engine/archive/changes/index.ts";
import { type ContentsIndex, toKeyName } from "#core/engine/archive/contents-index/index.ts";
import { type Deleted, judgeByAge, learnedMs } from "../age-rule.ts";
import { type MissingRecord, recordKey, toNameSet } from "../losses/missing.ts";
import { toFolder } from "../losses/missing-parts.ts";
import type { LossStore } from "../losses/store.ts";
import { type Absent, type Excuses, groupsIn, rawName } from "./find-absent.ts";
import type { Observation } from "./observation.ts";
import { createItemIndexes, readWeekAgo } from "./past-names.ts";
import { readRestored } from "./restored.ts";
import { routineWithoutAges } from "./unusual.ts";

/** @param absent all that is gone since `base`, also what losses have already */
export async function findExcuses(
  absent: Absent,
  base: ContentsIndex,
  observation: Observation,
  store: LossStore,
): Promise<Excuses> {
  const since = new Date(observation.at.getTime() - learnedMs);
  const weekAgo = await readWeekAgo(absent, observation, store);
  const restored = await readRestored(observation, since, store);
  const ageOf = (createIndex: number): number | null =>
    createIndex > 0 && createIndex <= base.facts.lastIndex ? base.facts.lastIndex - createIndex + 1 : null;

  const toDeleted = (key: ListedKey): Deleted => ({
    kind: "kv",
    name: rawName(key),
    age: ageOf(key.createIndex),
    isYoung: weekAgo.lacksKey(key),
    wasRestored: restored.hasKey(key),
  });
  const itemIndexOf = createItemIndexes(observation, store);
  const records = new Map<string, Deleted>();
  // A rotation deletes old tokens all the time, which says nothing about the only token of an application.
  for (const record of absent.records.filter(({ kind, isNeeded }) => isNeeded || kind !== "acl-token"))
    records.set(recordKey(record), {
      kind: record.kind,
      name: record.identity,
      age: ageOf(record.isItem ? await itemIndexOf(record) : record.createIndex),
      isYoung: weekAgo.lacksRecord(record),
      wasRestored: restored.hasRecord(record),
    });
  async function* deleted() {
    yield [...records.values()];
    for await (const keys of absent.keys.list(absent.keyPaths)) yield keys.map(toDeleted);
  }

  const history = (await store.ages.since(observation, since)).filter(
    ({ id }) => id !== observation.snapshot?.id,
  );
  const { isExcused, ages } = await judgeByAge(deleted(), {
    history: history.map((row) => row.ages),
    survives: await survivingFolders(absent, base, observation),
    addedTo: (folder) => countAdded(folder, base, observation),
  });
  const wasRoutine = await routineWithoutAges(absent, observation, store);
  const has = (one: Deleted | undefined) =>
    one === undefined || isExcused(one) || (!one.wasRestored && wasRoutine(one));
  const hasKey = (key: ListedKey) => has(toDeleted(key));
  const hasRecord = (record: MissingRecord) => has(records.get(recordKey(record)));
  return {
    ages,
    hasKey,
    hasRecord,
    isYoung: weekAgo.lacksRecord,
    async applyTo(missing) {
      const unexcused = toNameSet(await absent.keys.where((key) => !hasKey(key)).hashes(absent.keyPaths));
      return {
        ...missing,
        excusedKeys: unexcused.lacking(missing.keys),
        records: missing.records.map((record) => ({ ...record, isExcused: hasRecord(record) })),
      };
    },
  };
}

const rawFolder = (name: string) => ({ ...toKeyName(Buffer.from(name, "latin1")), isFolder: true });

/** The live check only has hashes, so it can't tell in which folder a new key is. Its second look can. */
async function survivingFolders(
  { keyPaths }: Absent,
  base: ContentsIndex,
  { snapshot, inventory }: Observation,
) {
  const present = (await inventory.names("kv")) ?? createNameSet();
  const folders = createNameSet();
  const firstLevels = keyPaths.map(({ text, isUtf8 }) =>
    isUtf8 ? text.slice(0, text.indexOf("/") + 1) : "",
  );
  for (const firstLevel of new Set(firstLevels))
    for await (const keys of listKeys(snapshot?.index ?? base, toFolder(firstLevel))) {
      for (const group of groupsIn(keys.filter((key) => isAmong(present, key))))
        folders.add(Buffer.from(group));
    }
  return (folder: string): boolean => folders.has(Buffer.from(folder));
}

async function countAdded(folder: string, base: ContentsIndex, { snapshot }: Observation): Promise<number> {
  if (snapshot === null) return 0;
  const before = await keyNamesIn(base, [rawFolder(folder)]);
  return (await findMissingKeys(snapshot.index, (key) => !isAmong(before, key)).count(rawFolder(folder)))
    .count;
}
