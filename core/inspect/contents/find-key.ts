import {
  type ContentsIndex,
  isSameNamespace,
  type KvEntry,
  parseKeyId,
  shortenLongKey,
} from "#core/engine/archive/contents-index/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { formatNamespace } from "./names.ts";

const namespacesMax = 5;

/**
 * Finds the key with this ID, or returns null.
 * @param whatToDo the end of the error message if several partitions or namespaces have the key and the ID doesn't
 * select one.
 * @throws AppError `conflict`
 */
export async function findKey(
  index: ContentsIndex,
  keyId: string,
  whatToDo: string,
): Promise<KvEntry | null> {
  const { key, ns } = parseKeyId(keyId);
  const entries = await index.kv.findAll(shortenLongKey(key));
  if (ns !== null) return entries.find((entry) => isSameNamespace(entry, ns)) ?? null;
  const [only = null, ...others] = entries;
  if (others.length === 0) return only;
  const names = entries.slice(0, namespacesMax).map(formatNamespace);
  const more = entries.length > namespacesMax ? ` and ${entries.length - namespacesMax} more` : "";
  throw createConflictError(
    `This key exists ${entries.length} times: ${names.join("; ")}${more}. ${whatToDo}`,
  );
}
