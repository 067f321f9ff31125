import { createNameSet, type NameSet, readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { isRecordFields } from "#core/engine/archive/index.ts";
import { type ListedResource, readJsonStrings, splitJsonItems } from "#core/engine/consul/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { AppError } from "#core/kernel/errors.ts";
import { listNamesProvingPresence, type NonKeyLossKind, readNamedRecords } from "../losses/record-names.ts";
import type { LossKind } from "../names.ts";

/**
 * Consul's lists of names: the path, the tables whose index the list has, and what the token must be able to read. ACL
 * tokens and auth methods are left out, because their lists can contain secrets.
 */
export const consulNameLists = {
  kv: { path: "/v1/kv/?keys=&", tables: ["kvs", "tombstones"], needs: ["key"] },
  "acl-policy": { path: "/v1/acl/policies?", tables: ["acl-policies"], needs: ["acl"] },
  "acl-role": { path: "/v1/acl/roles?", tables: ["acl-roles"], needs: ["acl"] },
  "config-entry": { path: "/v1/config/", tables: ["config-entries"], needs: ["service", "intention"] },
  intention: { path: "/v1/connect/intentions?", tables: ["connect-intentions"], needs: ["intention"] },
  "prepared-query": { path: "/v1/query?", tables: ["prepared-queries"], needs: ["query", "acl"] },
  node: { path: "/v1/catalog/nodes?", tables: ["nodes"], needs: ["node"] },
  service: { path: "/v1/catalog/services?", tables: ["services"], needs: ["service"] },
} as const satisfies {
  [kind in LossKind]?: { path: string; tables: readonly string[]; needs: readonly ListedResource[] };
};
export type ListedKind = keyof typeof consulNameLists;
export const listedKinds = Object.keys(consulNameLists) as ListedKind[];

/** The lists to read, with the index that each has in the snapshot. */
export type ListsToRead = ReadonlyMap<ListedKind, { paths: readonly string[]; leastIndex: number }>;

/** Their hashes fill 64 MB. */
const keysMax = 6_000_000;
const itemBytesMax = 16 * 1024 * 1024;

/**
 * Keys are always listed, other types only if a snapshot has some. So Consul is never asked for what it lacks, such as
 * ACLs or a newer kind of config entry.
 * @param indexes the snapshot that the datacenter should be at least as new as, then the earlier ones
 * @returns `records`: of the largest snapshot
 */
export async function findListsToRead(
  indexes: AsyncIterable<ContentsIndex>,
): Promise<{ wanted: ListsToRead; records: number }> {
  const paths = new Map<ListedKind, Set<string>>([["kv", new Set([consulNameLists.kv.path])]]);
  const addPath = (kind: ListedKind, path: string) =>
    paths.set(kind, (paths.get(kind) ?? new Set<string>()).add(path));
  let tables: Map<string, number> | undefined;
  let records = 0;
  for await (const index of indexes) {
    records = Math.max(records, sumField(index.kinds(), "count"));
    for (const kind of listedKinds)
      if (kind !== "config-entry" && index.count(kind) > 0) addPath(kind, consulNameLists[kind].path);
    for await (const { identity } of readNamedRecords(index, "config-entry"))
      addPath(
        "config-entry",
        `${consulNameLists["config-entry"].path}${encodeURIComponent(identity.split("/")[0] ?? "")}?`,
      );
    if (tables !== undefined) continue;
    tables = new Map();
    for await (const { identity, fields } of readIndexRecords(index, "index"))
      if (!identity.includes(".")) tables.set(identity, Number(fields.Value));
  }
  const getMinimumIndex = (kind: ListedKind) =>
    Math.max(...consulNameLists[kind].tables.map((table) => tables?.get(table) ?? 0));
  const listsToRead = new Map(
    [...paths].map(([kind, kindPaths]) => [
      kind,
      { paths: [...kindPaths], leastIndex: getMinimumIndex(kind) },
    ]),
  );
  return { wanted: listsToRead, records };
}

export async function readKeyNames(body: AsyncIterable<Buffer> | null): Promise<NameSet> {
  const names = createNameSet();
  if (body === null) return names;
  await readJsonStrings(body, (bytes, start, end) => {
    names.add(bytes, start, end);
    if (names.size() > keysMax)
      throw new AppError("too_large", "The datacenter has too many keys to check between snapshots.");
  });
  return names;
}

/** @returns how many records the list has */
export async function readRecordNames(
  kind: NonKeyLossKind,
  body: AsyncIterable<Buffer>,
  names: NameSet,
): Promise<number> {
  let count = 0;
  // The services are one object with a field for each name.
  for await (const item of splitJsonItems(kind === "service" ? wrapInJsonArray(body) : body, itemBytesMax)) {
    const fields: unknown = JSON.parse(item);
    if (!isRecordFields(fields)) continue;
    const itemNames =
      kind === "service"
        ? Object.keys(fields).map((name) => name.toLowerCase())
        : listNamesProvingPresence(kind, fields);
    for (const name of itemNames) names.add(Buffer.from(name));
    count += kind === "service" ? itemNames.length : 1;
  }
  return count;
}

async function* wrapInJsonArray(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  yield Buffer.from("[");
  yield* body;
  yield Buffer.from("]");
}
