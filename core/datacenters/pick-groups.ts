import type { ChangedPlace } from "#core/archive/changes/index.ts";
import { type ComingBack, lossWords, type MissingPart } from "#core/changes/contract.ts";
import { countOf, someOf } from "#core/kernel/words.ts";
import { selectionsMax } from "#core/recoveries/names.ts";
import type { PickGroup } from "./contract.ts";
import { named, say } from "./phrase.ts";

const inside = (folder: string, names: readonly string[]): string[] =>
  names.map((name) => (name !== folder && name.startsWith(folder) ? name.slice(folder.length) : name));

function noteOf({ kind, selections }: MissingPart): string {
  if (selections.length === 0) return "Only a full restore brings them back.";
  return kind === "acl-policy" || kind === "acl-role" ? "The plan also restores the links to it." : "";
}

function missingGroup(part: ComingBack["parts"][number]): PickGroup {
  const { kind, place, count, names, selections, lossId } = part;
  const [name] = names;
  const isSingle = place === null ? count === 1 && name !== undefined : !place.isFolder;
  const text = place?.text ?? (isSingle ? name : undefined) ?? "";
  const countText = lossWords([part]);
  return {
    id: `missing:${lossId}:${kind}:${place?.keyId ?? ""}`,
    title: text !== "" ? named(text) : say(place === null ? someOf(names, 2) : "Keys in all folders"),
    ...{ count, countText, selections, note: noteOf(part) },
    names: isSingle ? [] : inside(place?.text ?? "", names),
    isPreselected: lossId !== null && selections.length > 0,
  };
}

const separateMax = 8;

/** Losses come first and are preselected. Of the rest, the largest parts can be selected separately. */
export function missingGroups({ parts }: Pick<ComingBack, "parts">): PickGroup[] {
  const rest = parts.filter(({ lossId }) => lossId === null).sort((a, b) => b.count - a.count);
  const apart = rest.filter((part, at) => at < separateMax || part.selections.length === 0);
  const small = rest.filter((part) => !apart.includes(part));
  const groups = [...parts.filter(({ lossId }) => lossId !== null), ...apart].map(missingGroup);
  if (small.length === 0) return groups;
  const selections = small.flatMap((part) => part.selections);
  const isTooMany = selections.length > selectionsMax / 2;
  const names = small.flatMap(({ place, names }) => (place === null ? names : [place.text]));
  const others = {
    ...{ id: "missing:others", title: say("Other removals"), names, isPreselected: false },
    ...{ count: small.reduce((sum, { count }) => sum + count, 0), countText: lossWords(small) },
    selections: isTooMany ? [] : selections,
    note: isTooMany ? "They are in too many folders for one plan. Find a key or folder to restore it." : "",
  };
  return [...groups, others];
}

/** A folder's plan also has its missing keys, and those that were written after the latest snapshot. */
export function changedGroup({ keyId, text, isUtf8, isFolder, count, names }: ChangedPlace): PickGroup {
  const byPrefix = isUtf8 ? [{ prefix: text }] : [];
  return {
    ...{ id: `changed:${keyId}`, title: named(text), count, countText: countOf(count, "key"), note: "" },
    names: isFolder ? inside(text, names) : [],
    isPreselected: false,
    selections: isFolder ? byPrefix : [{ keyId }],
  };
}
