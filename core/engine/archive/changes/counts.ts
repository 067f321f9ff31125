import { sumBy } from "#core/kernel/collections/sum.ts";
import { allKeys, type IndexKvReader, toPrefixRange } from "../contents-index/kv-reader.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import type { LastingRecordCounts } from "./contract.ts";
import { getIndexFacts } from "./index-facts.ts";
import { isLastingToken, readIndexRecords } from "./records.ts";

/** The name of a folder's key count in the result of `countLastingRecords`. */
export const toFolderCountName = (folder: string): string => `folder:${folder}`;

/**
 * Counts the records whose loss would matter. Leaves out records that come and go in normal operation: locks, and
 * tokens that a login creates or that expire.
 * @param folders key folders to count separately, too
 */
export async function countLastingRecords(
  index: ContentsIndex,
  folders: readonly string[] = [],
): Promise<LastingRecordCounts> {
  const kinds = new Map(index.kinds().map(({ kind, count }) => [kind, count]));
  const counter = createLastingRecordCounter();
  for (const kind of ["acl-token", "intention"] as const)
    for await (const record of readIndexRecords(index, kind)) counter.add(record);
  const counts = counter.result(
    kinds,
    getIndexFacts(index).keysWithoutLock ?? (await countKeysWithoutLock(index.kv)),
  );
  for (const folder of folders)
    counts[toFolderCountName(folder)] = await countKeysWithoutLock(
      index.kv,
      toPrefixRange(Buffer.from(folder)),
    );
  return counts;
}

/** Keys that neither hold nor held a lock. */
async function countKeysWithoutLock(kv: IndexKvReader, range = allKeys): Promise<number> {
  let keys = 0;
  for await (const { block, start, end } of kv.slices(range)) {
    const { locks } = block.marks();
    for (let at = start; at < end; at += 1) if (locks[at] === 0) keys += 1;
  }
  return keys;
}

/** The rules of `countLastingRecords`. It needs to see tokens and intentions, and only the number of all other records. */
export function createLastingRecordCounter() {
  let lastingTokens = 0;
  // Consul 1.9 merges all intentions with the same destination into one config entry. That must not look like a removal.
  const intentionTargets = new Set<string>();
  return {
    add({ kind, fields }: Pick<OtherRecord, "kind" | "fields">): void {
      if (kind === "acl-token" && isLastingToken(fields)) lastingTokens += 1;
      if (kind === "intention")
        intentionTargets.add(`${String(fields.DestinationNS)}/${String(fields.DestinationName)}`);
    },
    result(kinds: ReadonlyMap<RecordKind, number>, keysWithoutLock: number): Record<string, number> {
      const sumKinds = (...summedKinds: RecordKind[]) => sumBy(summedKinds, (kind) => kinds.get(kind) ?? 0);
      return {
        keys: keysWithoutLock,
        nodes: sumKinds("node"),
        services: sumKinds("service"),
        acl: sumKinds("acl-policy", "acl-role", "acl-binding-rule", "acl-auth-method") + lastingTokens,
        config: sumKinds("config-entry") + intentionTargets.size,
      };
    },
  };
}
