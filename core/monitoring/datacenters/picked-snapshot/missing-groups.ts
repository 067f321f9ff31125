import {
  formatLossCounts,
  formatRecordNames,
  type MissingPart,
  type RestorableMissingRecords,
  runningTokenCheckText,
  uncheckedTokensText,
} from "#core/inspect/changes/contract.ts";
import { createRecurringChangeFilter } from "#core/inspect/changes/index.ts";
import { sumBy, sumField } from "#core/kernel/collections/sum.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { selectionsMax } from "#core/restore/partial/contract.ts";
import type { PickGroup } from "../contract.ts";
import { buildPhrase, toNamePhrase } from "../phrase.ts";

const stripFolderPrefix = (folder: string, names: readonly string[]): string[] =>
  names.map((name) => (name !== folder && name.startsWith(folder) ? name.slice(folder.length) : name));

function formatPartNote({ kind, selections, tokenCheck }: RestorableMissingRecords["parts"][number]): string {
  if (tokenCheck === "running") return runningTokenCheckText;
  if (tokenCheck === "unchecked" && (kind === "acl-policy" || kind === "acl-role"))
    return uncheckedTokensText;
  if (kind === "node")
    return "Agents register their nodes again, and a removed server needs no restore. Other nodes need a full restore.";
  if (selections.length === 0)
    return kind === "acl-token"
      ? "Management tokens and issued tokens may have been revoked on purpose. Select the tokens that you need under Details."
      : "These records need a full restore.";
  if (kind === "acl-token" && selections[0]?.lossId !== undefined)
    return "Management tokens stay invalid, even if they are selected here.";
  return kind === "acl-policy" || kind === "acl-role" ? "The plan also restores links to these records." : "";
}

/** Only the parts of a loss's own snapshot select exactly its records. */
const getExactLossId = ({ selections }: MissingPart): string | undefined => selections[0]?.lossId;

function buildMissingGroup(
  part: RestorableMissingRecords["parts"][number],
  pickedId: string | undefined,
): PickGroup {
  const { kind, place: keyPath, count, names, descriptions, lossId } = part;
  const selections = part.tokenCheck === "running" ? [] : part.selections;
  const [name] = formatRecordNames(part);
  const isSingle = keyPath === null ? count === 1 && name !== undefined : !keyPath.isFolder;
  const text = keyPath?.text ?? (isSingle ? name : undefined) ?? "";
  const countText = formatLossCounts([part]);
  return {
    id: `missing:${lossId}:${kind}:${keyPath?.keyId ?? (part.selections.length === 0 ? "withheld" : "")}`,
    title:
      text !== ""
        ? toNamePhrase(text)
        : buildPhrase(keyPath === null ? formatShortList(formatRecordNames(part), 2) : "Keys in all folders"),
    count,
    countText,
    selections,
    note: formatPartNote(part),
    names: isSingle ? [] : stripFolderPrefix(keyPath?.text ?? "", names),
    ...(!isSingle && descriptions !== undefined && { descriptions }),
    isPreselected: selections.length > 0 && pickedId !== undefined && getExactLossId(part) === pickedId,
  };
}

const separateMax = 8;

/**
 * Whether a folder or record type loses as many records all the time. A part has the removals of all summaries since
 * the picked snapshot, so its average is judged.
 * @param markedParts the losses since then that were marked as intended. They happened once, however small their average.
 */
export function createRecurringPartPredicate(
  history: Parameters<typeof createRecurringChangeFilter>[0],
  pickedAt: string,
  nowMs: number,
  markedParts: readonly MissingPart[],
) {
  const { findUnusualRemovals } = createRecurringChangeFilter(history);
  const times = Math.max(1, history.filter(({ takenAt }) => takenAt > pickedAt).length);
  return ({ kind, place: keyPath, count }: MissingPart): boolean => {
    if (kind === "kv" && keyPath === null) return false;
    const overlaps = ({ place: markedPath }: MissingPart): boolean =>
      keyPath === null ||
      markedPath === null ||
      keyPath.text.startsWith(markedPath.text) ||
      markedPath.text.startsWith(keyPath.text);
    if (markedParts.some((part) => part.kind === kind && overlaps(part))) return false;
    const counts = { added: 0, changed: 0, removed: Math.ceil(count / times) };
    const removedFrom = keyPath === null ? [] : [{ ...keyPath, ...counts }];
    const takenAt = new Date(nowMs).toISOString();
    return findUnusualRemovals({ takenAt, kinds: [{ kind, ...counts }], removedFrom }).count === 0;
  };
}

/**
 * Losses come first. The largest other parts can be selected separately, and routine comes last.
 * @param pickedId the only loss that is preselected, because others may be intended. By default, the most urgent one.
 */
export function buildMissingGroups(
  { parts }: Pick<RestorableMissingRecords, "parts">,
  isRoutine: (part: MissingPart) => boolean,
  pickedId = parts.map(getExactLossId).find((id) => id !== undefined),
): PickGroup[] {
  const others = parts.filter(({ lossId }) => lossId === null).sort((a, b) => b.count - a.count);
  const routine = others.filter((part) => part.selections.length > 0 && isRoutine(part));
  const rest = others.filter((part) => !routine.includes(part));
  const apart = rest.filter((part, at) => at < separateMax || part.selections.length === 0);
  return [
    ...[...parts.filter(({ lossId }) => lossId !== null), ...apart].map((part) =>
      buildMissingGroup(part, pickedId),
    ),
    ...mergeIntoGroup(
      "others",
      "Other deletions",
      rest.filter((part) => !apart.includes(part)),
    ),
    ...mergeIntoGroup("routine", "Recurring deletions", routine),
  ];
}

/** One group for all of these parts, or none. */
function mergeIntoGroup(id: string, title: string, parts: readonly MissingPart[]): PickGroup[] {
  if (parts.length === 0) return [];
  const selections = parts.flatMap((part) => part.selections);
  const isTooMany = selections.length > selectionsMax / 2;
  const names = parts.flatMap(({ place: keyPath, names }) => (keyPath === null ? names : [keyPath.text]));
  const descriptions = parts.flatMap(
    (part) => part.descriptions ?? (part.place === null ? part.names.map(() => "") : [""]),
  );
  const group = {
    id: `missing:${id}`,
    title: buildPhrase(title),
    names,
    ...(parts.some((part) => part.descriptions !== undefined) && { descriptions }),
    isPreselected: false,
    count: sumField(parts, "count"),
    nameCount: sumBy(parts, (part) => (part.place === null ? part.count : 1)),
    countText: formatLossCounts(parts),
    selections: isTooMany ? [] : selections,
    note: isTooMany
      ? "These keys are in too many folders for one plan. Search for a key or folder to restore it."
      : "",
  };
  return [group];
}
