// In Enterprise, several partitions and namespaces can have the same key, with a different value in each.
import type { IndexedKvEntry } from "./contract.ts";
import { ContentsQueryError } from "./errors.ts";
import { decodeKvKeyId } from "./key-bytes.ts";

type Namespace = Pick<IndexedKvEntry, "partition" | "namespace">;

const toNameOrDefault = (ns: string): string => (ns === "" ? "default" : ns);
/** Neither name can hold a slash. */
const formatNamespace = ({ partition, namespace }: Namespace): string =>
  `${toNameOrDefault(partition)}/${toNameOrDefault(namespace)}`;

/**
 * Returns the last record of a key for each partition and namespace, which is what a restore leaves. If there are
 * several, the `keyId` of each entry includes its partition and namespace.
 */
export function keepLastPerNamespace(records: readonly IndexedKvEntry[]): IndexedKvEntry[] {
  const entries = [...new Map(records.map((record) => [formatNamespace(record), record])).values()];
  if (entries.length < 2) return entries;
  return entries.map((entry) => ({
    ...entry,
    keyId: toNamespacedKeyId(entry.keyId, entry),
    partition: toNameOrDefault(entry.partition),
    namespace: toNameOrDefault(entry.namespace),
  }));
}

/** The ID of a key in one of several partitions and namespaces. */
export const toNamespacedKeyId = (keyId: string, ns: Namespace): string =>
  `${keyId}.${Buffer.from(formatNamespace(ns)).toString("base64url")}`;

/** `ns` is null unless the ID contains one. */
export type ParsedKeyId = { key: Buffer; ns: Namespace | null };

/** Parses a `keyId`. @throws ContentsQueryError if it is invalid */
export function parseKeyId(keyId: string): ParsedKeyId {
  const [id = "", namespaceId, ...more] = keyId.split(".");
  const key = decodeKvKeyId(id);
  if (namespaceId === undefined) return { key, ns: null };
  const [partition, namespace, ...rest] = Buffer.from(namespaceId, "base64url").toString("utf8").split("/");
  if (more.length + rest.length > 0 || partition === undefined || namespace === undefined)
    throw new ContentsQueryError("key", "Invalid key ID.");
  return { key, ns: { partition, namespace } };
}

export const isSameNamespace = (a: Namespace, b: Namespace): boolean =>
  formatNamespace(a) === formatNamespace(b);
