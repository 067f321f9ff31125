import { restorableKindLabels } from "#app/_ui/restores/restorable-kinds.ts";
import type { KeyChild, KeyEntry } from "#core/inspect/contents/contract.ts";
import { isNamespacedKeyId } from "#core/inspect/contents/names.ts";
import type { RestorableKind } from "#core/restore/partial/contract.ts";
import type { SelectedSnapshotItem } from "./selection-store.ts";

const prefixCharsMax = 2_000;

/** An item that can be selected, or the reason why it can't. */
export type SelectableItem = { chosen: SelectedSnapshotItem } | { reason: string };

export function toSelectableKey({ keyId, text }: Pick<KeyEntry, "keyId" | "text">): SelectableItem {
  if (isNamespacedKeyId(keyId))
    return { reason: "Partial restores don't support keys that exist in several namespaces or partitions" };
  return { chosen: { id: `key:${keyId}`, selection: { keyId }, words: text } };
}

/** A folder is selected by its text, so its name has to be valid UTF-8. */
export function toSelectableFolder({ path }: { path: Omit<KeyChild["path"], "keyId"> }): SelectableItem {
  if (!path.isUtf8) return { reason: "The name isn't valid UTF-8. Select its keys individually" };
  return toSelectablePrefix(path.text);
}

export function toSelectablePrefix(prefix: string): SelectableItem {
  if (prefix.length > prefixCharsMax) return { reason: "The name is too long. Select its keys individually" };
  const words = prefix === "" ? "All keys" : `${prefix}…`;
  return { chosen: { id: `prefix:${prefix}`, selection: { prefix }, words } };
}

/** @param name shown instead of the identity, which can be an ID. */
export function toSelectedRecord(kind: RestorableKind, identity: string, name: string): SelectedSnapshotItem {
  return {
    id: `${kind}:${identity}`,
    selection: { kind, identity },
    words: `${restorableKindLabels[kind]} ${name}`,
  };
}
