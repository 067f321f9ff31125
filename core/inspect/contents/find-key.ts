import {
  type ContentsIndex,
  isSameNamespace,
  type KvEntry,
  parseKeyId,
  shortKey,
} from "#core/engine/archive/contents-index/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { namespaceWords } from "./names.ts";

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
  const found = await index.kv.findAll(shortKey(key));
  if (ns !== null) return found.find((entry) => isSameNamespace(entry, ns)) ?? null;
  const [only = null, ...others] = found;
  if (others.length === 0) return only;
  const names = found.slice(0, namespacesMax).map(namespaceWords);
  const more = found.length > namespacesMax ? ` and ${found.length - namespacesMax} more` : "";
  throw createConflictError(`This key exists ${found.length} times: ${names.join("; ")}${more}. ${whatToDo}`);
}
