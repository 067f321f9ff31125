import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { toShortName } from "#core/engine/archive/contents-index/index.ts";
import type { KvRecord } from "#core/engine/archive/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { readArchivedKeys } from "#core/inspect/contents/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";

/** What one comparison keeps of both archives. */
export const windowBytesMax = 1024 * 1024;
/** A key doesn't wait for a neighbor that is further behind it in the archive. */
const readAheadBytesMax = 32 * 1024 * 1024;
const sides = ["before", "after"] as const;

/** A key in both archives, without redaction. null: that archive doesn't have it. */
type KeyRecordPair = Record<(typeof sides)[number], KvRecord | null>;
export type ValueWindow = ReturnType<typeof createValueWindow>;

/**
 * Reads differing keys by the positions in their lines, which needs no index. Unpacking the archives up to a key takes
 * most of the time, so its neighbors in the list are read along with it, and kept until a key outside of them is read.
 */
export function createValueWindow(
  [a, b]: readonly [StoredArchive, StoredArchive],
  readLinesAroundKey: (keyId: string) => Promise<DifferenceLine[]>,
) {
  const turns = createTurns();
  let pairsByKeyId = new Map<string, KeyRecordPair>();

  async function readOrMoveWindow(keyId: string): Promise<KeyRecordPair | null> {
    const keptPair = pairsByKeyId.get(keyId);
    if (keptPair !== undefined) return keptPair;
    const lines = chooseLines(await readLinesAroundKey(keyId), keyId);
    if (lines.length === 0) return null;
    const [before, after] = await Promise.all([readSide(a, lines, "before"), readSide(b, lines, "after")]);
    const pairs = new Map(
      lines.map(({ id }) => [id, { before: before.get(id) ?? null, after: after.get(id) ?? null }]),
    );
    if (lines.every((line) => countBytes(line) <= windowBytesMax)) pairsByKeyId = pairs;
    return pairs.get(keyId) ?? null;
  }

  return {
    /** null: the stored differences don't say where this key is, or one of the archives is gone. */
    async read(keyId: string): Promise<KeyRecordPair | null> {
      // A snapshot can be deleted because of a secret in it, so its values must not outlive its archive.
      const files = await Promise.all([a, b].map(({ store, id }) => store.stat(id)));
      if (!files.includes(null)) return turns.inTurn(() => readOrMoveWindow(keyId));
      pairsByKeyId = new Map();
      return null;
    },
  };
}

const countBytes = ({ before, after }: DifferenceLine): number => (before?.bytes ?? 0) + (after?.bytes ?? 0);

/** The key's line, and as many of its nearest neighbors as fit. */
function chooseLines(lines: readonly DifferenceLine[], keyId: string): DifferenceLine[] {
  const keyAt = lines.findIndex(({ id }) => id === keyId);
  const keyLine = lines[keyAt];
  if (keyLine === undefined) return [];
  const lastOffset = Math.max(...sides.map((side) => keyLine[side]?.offset ?? 0)) + readAheadBytesMax;
  const chosenLines = [keyLine];
  let bytes = countBytes(keyLine);
  for (let distance = 1; distance < lines.length; distance += 1) {
    for (const line of [lines[keyAt + distance], lines[keyAt - distance]]) {
      if (line === undefined || bytes + countBytes(line) > windowBytesMax) continue;
      if (sides.some((side) => (line[side]?.offset ?? 0) > lastOffset)) continue;
      chosenLines.push(line);
      bytes += countBytes(line);
    }
  }
  return chosenLines;
}

async function readSide(archive: StoredArchive, lines: readonly DifferenceLine[], side: keyof KeyRecordPair) {
  const keys = lines
    .map(({ id, [side]: position }) => position && { ...position, id, keyId: toShortName(id).keyId })
    .filter((key) => key !== null);
  const records = await readArchivedKeys(archive, keys);
  return new Map(keys.map(({ id }, at) => [id, records[at]]));
}
