import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";

/** Looking up more takes too long for a request that pages repeat. */
const lookedUpMax = 20_000;

/** A snapshot's keys with a name or prefix, and how many of them the deletion check found or missed. */
export type KeyPresence = { isKey: boolean; keys: number; present: number; missing: number };

/** @param hasKey whether a key exists now; null: unknown */
export async function readKeyPresence(
  index: ContentsIndex,
  name: string,
  hasKey: (key: Uint8Array) => boolean | null,
): Promise<KeyPresence> {
  const prefix = Buffer.from(name);
  if (!name.endsWith("/") && (await index.kv.find(name)) !== null) {
    const exists = hasKey(prefix);
    return { isKey: true, keys: 1, present: Number(exists === true), missing: Number(exists === false) };
  }
  const presence = { isKey: false, keys: (await index.kv.readTotals(name)).keys, present: 0, missing: 0 };
  for await (const entries of index.kv.scan(name)) {
    for (const { key } of entries) {
      const isInside =
        prefix.equals(key.subarray(0, prefix.length)) && presence.present + presence.missing < lookedUpMax;
      const exists = isInside ? hasKey(key) : null;
      if (exists === null) return presence;
      presence[exists ? "present" : "missing"] += 1;
    }
  }
  return presence;
}

/** Whether any of them exists now. null: unknown. */
export const isAnyKeyPresent = ({ keys, present, missing }: KeyPresence): boolean | null =>
  present > 0 ? true : missing === keys ? false : null;
