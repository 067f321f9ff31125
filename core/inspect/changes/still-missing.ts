import { type FoundMissing, findLastHolders } from "#core/engine/archive/changes/index.ts";
import { ContentsIndexError } from "#core/engine/archive/contents-index/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { MissingKeys } from "./contract.ts";
import {
  createEarlierSnapshots,
  type EarlierSnapshots,
  type Good,
  type IndexAccess,
  toHeldBy,
} from "./earlier-snapshots.ts";
import type { ChangeFilter, ChangeStore } from "./store.ts";

const pathsMax = 100;
/** How many results are cached, because pages repeat requests. The data behind them never changes. */
const answersMax = 20;

type MissingInSnapshots = FoundMissing<Good>;

/** Finds removed keys that are still missing, and the snapshots with them. Only reads indexes. */
export function createStillMissing(deps: IndexAccess & { store: ChangeStore }) {
  const answers = new Map<string, Promise<MissingInSnapshots | null>>();
  const earlierOf = createEarlierSnapshots(deps);

  /** Null: the index of the latest snapshot can't be read. */
  async function find({ openLatest, earlier }: EarlierSnapshots): Promise<MissingInSnapshots | null> {
    const index = await openLatest();
    if (index === null) return null;
    return findLastHolders(index, earlier).catch((error: unknown) => {
      if (error instanceof ContentsIndexError) return null;
      throw error;
    });
  }

  function findOnce(snapshots: EarlierSnapshots): Promise<MissingInSnapshots | null> {
    const { latest, earlier } = snapshots;
    const key = JSON.stringify([latest.id, ...earlier.map(({ source, keyPaths }) => [source.id, keyPaths])]);
    const found = answers.get(key) ?? find(snapshots);
    answers.delete(key);
    answers.set(key, found);
    // An index that could not be read may be available next time.
    found.then(
      (answer) => answer?.isWhole !== true && answers.delete(key),
      () => answers.delete(key),
    );
    for (const old of [...answers.keys()].slice(0, -answersMax)) answers.delete(old);
    return found;
  }

  return async (filter: ChangeFilter & Datacenter): Promise<MissingKeys | null> => {
    const snapshots = await earlierOf(filter);
    if (snapshots === null) return null;
    const found = await findOnce(snapshots);
    if (found === null) return null;
    return {
      places: found.keyPaths.slice(0, pathsMax).map(({ source, lastIndex, ...keyPath }) => ({
        ...keyPath,
        last: { ...toHeldBy(source), raftIndex: lastIndex },
      })),
      keys: found.keyPaths.reduce((sum, { keys }) => sum + keys, 0),
      from: toHeldBy(snapshots.latest),
      isWhole: found.isWhole && snapshots.isWhole,
    };
  };
}
