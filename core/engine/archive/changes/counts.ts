import { allKeys, type KvReader, keysBelow } from "../contents-index/kv-reader.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { decodeRecord } from "../contents-index/record-lines.ts";
import type { RecordKind } from "../records/visitor.ts";
import type { RecordCounts } from "./contract.ts";
import { isLastingToken, recordsOf } from "./records.ts";

/** Under which the keys of a folder are counted. */
export const folderName = (folder: string): string => `folder:${folder}`;

/**
 * Counts the records whose loss would matter. Leaves out records that come and go in normal operation: locks, and
 * tokens that a login creates or that expire.
 * @param folders key folders to count separately, too
 */
export async function countRecords(
  index: ContentsIndex,
  folders: readonly string[] = [],
): Promise<RecordCounts> {
  const kinds = new Map(index.kinds().map(({ kind, count }) => [kind, count]));
  const of = (...wanted: RecordKind[]) => wanted.reduce((sum, kind) => sum + (kinds.get(kind) ?? 0), 0);
  const counts: Record<string, number> = {
    keys: await countKeys(index.kv),
    nodes: of("node"),
    services: of("service"),
    acl: of("acl-policy", "acl-role", "acl-binding-rule", "acl-auth-method") + (await lastingTokens(index)),
    config: of("config-entry") + (await intentionTargets(index)),
  };
  for (const folder of folders)
    counts[folderName(folder)] = await countKeys(index.kv, keysBelow(Buffer.from(folder)));
  return counts;
}

/** Keys that neither hold nor held a lock. */
async function countKeys(kv: KvReader, range = allKeys): Promise<number> {
  let keys = 0;
  for await (const { block, start, end } of kv.slices(range)) {
    const { locks } = block.marks();
    for (let at = start; at < end; at += 1) if (locks[at] === 0) keys += 1;
  }
  return keys;
}

async function lastingTokens(index: ContentsIndex): Promise<number> {
  let tokens = 0;
  for await (const { fields } of recordsOf(index, "acl-token")) if (isLastingToken(fields)) tokens += 1;
  return tokens;
}

/**
 * Consul 1.9 merges all intentions with the same destination into one config entry. An upgrade must not look like a
 * removal.
 */
async function intentionTargets(index: ContentsIndex): Promise<number> {
  const targets = new Set<string>();
  for await (const lines of index.lines("intention"))
    for (const line of lines) {
      const { DestinationNS, DestinationName } = decodeRecord("intention", line).fields;
      targets.add(`${String(DestinationNS)}/${String(DestinationName)}`);
    }
  return targets.size;
}
