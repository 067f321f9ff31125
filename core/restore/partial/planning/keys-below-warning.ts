// A large Terraform state is a key that names its chunks, which are below that key. Without them, it is unreadable.

import { isUtf8 } from "node:buffer";
import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { prefixCharsMax, selectionsMax, transactionOpsMax } from "../contract.ts";
import { ensureTrailingSlash } from "../keys/keys.ts";
import { streamLiveKeys } from "../keys/list-keys.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import { formatLatin1KeyLabel, latin1ToKey } from "../selection/selection.ts";
import type { KeysBelow } from "./keys-below.ts";
import type { PlanWarningTexts } from "./overwrite-warnings.ts";
import { formatQuotedNames } from "./plan-notes.ts";

/** @param below only for the keys that are in the plan. */
export async function checkMissingChildKeys(
  reading: PlanConnection,
  below: KeysBelow,
): Promise<PlanWarningTexts> {
  const { missing, unreadable } = await findMissingKeysBelow(reading, below);
  const parents = [...below]
    .filter(
      ([, { names, count }]) =>
        names.length < count || names.some((name) => missing.has(name) || unreadable.has(name)),
    )
    .map(([parent]) => parent);
  if (parents.length === 0) return null;
  const isUnsure = unreadable.size > 0 || below.values().some(({ names, count }) => names.length < count);
  const where = `below ${parents.length === 1 ? "a selected key" : "selected keys"}`;
  const sentences = [
    `In the snapshot, ${formatQuotedNames(parents.map(formatLatin1KeyLabel))} ${parents.length === 1 ? "is also a folder" : "are also folders"}.`,
    missing.size > 0 &&
      `Missing and not in this plan: ${formatQuotedNames([...missing].map(formatLatin1KeyLabel))}.`,
    isUnsure && "Snapkeep could not check all keys there.",
    "A value that refers to such keys, like a large Terraform state, is unreadable without them.",
  ];
  return {
    title:
      missing.size === 0
        ? `Keys may be missing ${where}`
        : `${formatCountWithNoun(missing.size, "key is", "keys are")} missing ${where}`,
    detail: sentences.filter(Boolean).join(" "),
    todo: "Restore them, too, unless they were deleted on purpose.",
    accept: "The missing keys aren't needed",
    folders: [...new Set(parents.map(ensureTrailingSlash))]
      .map(latin1ToKey)
      .filter((folder) => isUtf8(folder) && folder.length <= prefixCharsMax)
      .slice(0, selectionsMax)
      .map(String),
  };
}

/** A list is quicker for a large folder, but silently leaves out what the token can't read. So the rest is read by name. */
async function findMissingKeysBelow(reading: PlanConnection, below: KeysBelow) {
  const unlistedNames = new Set([...below.values()].flatMap(({ names }) => names));
  for (const [parent, { names }] of below)
    if (names.length > transactionOpsMax)
      for await (const { name } of streamLiveKeys(reading, ensureTrailingSlash(parent)))
        unlistedNames.delete(name);
  const missing = new Set<string>();
  const unreadable = new Set<string>();

  for (const batch of splitIntoBatches([...unlistedNames], transactionOpsMax)) {
    const answers = await readLiveKeys(reading, batch.map(latin1ToKey));
    for (const [at, name] of batch.entries())
      if (typeof answers[at] !== "object") (answers[at] === "absent" ? missing : unreadable).add(name);
  }
  return { missing, unreadable };
}
