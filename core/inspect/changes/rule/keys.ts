// What the name and the size of a single key say about its deletion.
import { addKey, createNameSet, type ListedKey } from "#core/engine/archive/changes/index.ts";
import { isInFolders } from "#core/kernel/consul/key-folders.ts";

/** Such a key can be a whole application: its settings in Spring, or its state in Terraform. */
const bigBytes = 1_000;

const terraformRunKey = /\/(?:\.lockinfo|tfstate\.[0-9a-f]{32}\/\d+)$/;

/**
 * Each run of Terraform deletes the description of its lock, and the chunks of a large state that it has replaced. The key
 * of the state itself stays, so watching that is enough.
 */
export const isWatchableKey = (name: string): boolean => !terraformRunKey.test(name);

/** One character for each byte, so that names which aren't UTF-8 stay apart. */
export const toRawKeyName = ({ bytes, start, end }: ListedKey): string =>
  bytes.toString("latin1", start, end);

/** Sorts lost keys into the lists that decide their level, whether they are absent or were recreated. */
export function createLostKeyCollector(watchedFolders: readonly string[]) {
  const rawFolders = watchedFolders.map((folder) => Buffer.from(folder).toString("latin1"));
  const isWatched = (name: string): boolean => isInFolders(name, rawFolders) && isWatchableKey(name);
  const lost = createNameSet();
  const watched = createNameSet();
  const big = createNameSet();
  return {
    isWatched,
    add(key: ListedKey): void {
      addKey(lost, key);
      if (isWatched(toRawKeyName(key))) addKey(watched, key);
      if (key.valueBytes >= bigBytes) addKey(big, key);
    },
    toLists: () => ({ keys: lost.hashes(), watchedKeys: watched.hashes(), bigKeys: big.hashes() }),
  };
}
