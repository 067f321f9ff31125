import { toKeyName } from "../contents-index/key-bytes.ts";
import type { KvReader } from "../contents-index/kv-reader.ts";
import type { KeyPlace } from "./contract.ts";
import { compareKeys } from "./key-changes.ts";

export type ChangedPlace = KeyPlace & { count: number; names: string[] };
/** `changed` includes the keys of folders that `places` leaves out. */
export type ChangedKeys = { places: ChangedPlace[]; changed: number; added: number };

const slash = 47;
/** Limits the memory if every key has a folder of its own. */
const placesMax = 5_000;

/** The keys that both snapshots have and that were written in between, by their first two folders, most first. */
export async function findChangedKeys(
  before: KvReader,
  after: KvReader,
  namesMax: number,
): Promise<ChangedKeys> {
  const places = new Map<string, ChangedPlace>();
  const { changed, added } = await compareKeys(before, after, (change, keys, start, end) => {
    if (change !== "changed") return;
    const key = keys.subarray(start, end);
    const first = key.indexOf(slash);
    const folderEnd = Math.max(first, key.indexOf(slash, first + 1)) + 1;
    const name = folderEnd === 0 ? key : key.subarray(0, folderEnd);
    const id = name.toString("latin1");
    if (!places.has(id) && places.size < placesMax)
      places.set(id, { ...toKeyName(Buffer.from(name)), isFolder: folderEnd > 0, count: 0, names: [] });
    const place = places.get(id);
    if (place === undefined) return;
    place.count += 1;
    if (place.names.length < namesMax) place.names.push(key.toString("utf8"));
  });
  return { places: [...places.values()].sort((a, b) => b.count - a.count), changed, added };
}
