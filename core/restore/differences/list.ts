import { toShortName } from "#core/engine/archive/contents-index/index.ts";
import { formatKindTitle } from "#core/engine/archive/names.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import type { DifferenceGroup, DifferenceList } from "./contract.ts";
import { type DifferenceFocusRules, isPreselected } from "./focus.ts";
import { decodeDifferenceKey, findLeftOutReason, toRestorableKind } from "./left-out.ts";
import { createLeftOutTally, type LeftOutDifference } from "./left-out-tally.ts";
import type { DifferenceSurvey } from "./survey.ts";

type GroupHead = Pick<
  DifferenceGroup,
  "id" | "action" | "kind" | "title" | "isPreselected" | "fate" | "relation"
>;
export type SortedDifference = LeftOutDifference | { id: number; line: DifferenceLine; group: GroupHead };

export const differenceLabelCharsMax = 200;
const itemsPerGroupMax = 100;
const itemsMax = 3_000;
const firstKeysMax = 5;
const deepestFoldersMax = 100;

/** Each folder of a change gets its own checkbox. Empty for other records, and once there are too many folders. */
function createDeepestFolderFinder() {
  const folders = new Set<string>();
  return (line: DifferenceLine): string => {
    const folder = line.kind === "kv" ? getDeepestFolder(decodeDifferenceKey(line)) : "";
    if (folders.size < deepestFoldersMax) folders.add(folder);
    return folders.has(folder) ? folder : "";
  };
}

/**
 * Gives each difference its group. The list, its rows and the plan all use it, so a plan has exactly what the list has
 * shown. Call the result once for each difference, in order. It returns null if a plan would write nothing.
 */
export function createDifferenceGrouper(survey: DifferenceSurvey, focus: DifferenceFocusRules) {
  const groups = new Map<string, GroupHead>();
  const findOwnFolder = createDeepestFolderFinder();
  // Otherwise, a hundred hosts with a heartbeat would leave no checkbox for the folders of a deploy.
  const findRewrittenFolder = createDeepestFolderFinder();
  let id = 0;
  return (compared: DifferenceLine): SortedDifference | null => {
    const facts = survey.records.get(toKindAndIdentity(compared.kind, compared.id));
    if (facts?.isListed === false) return null;
    const line = facts?.identityNow ? pairWithRecreatedRecord(facts.identityNow, compared, survey) : compared;
    const fate = focus.classifyDifference(line, facts?.identityNow);
    if (fate === "newer") return { reason: fate };
    const relation = focus.relateToChange?.(line, facts?.identityNow);
    const isReturned = focus.showsAccident && line.change === "added";
    const reason = isReturned
      ? "returned"
      : findLeftOutReason(line, { vaults: survey.vaults, owner: facts?.owner ?? null });
    const kind = toRestorableKind(line);
    if (reason !== null || kind === undefined) {
      return {
        reason: reason ?? "unsupported",
        ...(relation && { relation }),
        ...((fate === "lost" || fate === "unsure") && { lostLine: line }),
      };
    }
    const action = line.change === "added" ? "delete" : "restore";
    const findFolder = fate === "rewritten" ? findRewrittenFolder : findOwnFolder;
    const title = (relation === "own" && findFolder(line)) || findGroupTitle(line, survey);
    const isMeant = isPreselected(line, facts, focus);
    const name = `${action} ${isMeant} ${fate} ${relation} ${title}`;
    const group = groups.getOrInsert(name, {
      id: groups.size,
      action,
      kind,
      isPreselected: isMeant,
      ...(fate && { fate }),
      ...(relation && { relation }),
      title,
    });
    id += 1;
    return { id, line, group };
  };
}

/** The folder of a key, or the type of another record. */
export const findGroupTitle = (line: DifferenceLine, { folders }: DifferenceSurvey): string =>
  line.kind === "kv" ? folders.getGroupTitle(decodeDifferenceKey(line)) : formatKindTitle(line);

export async function* assignDifferencesToGroups(
  lines: AsyncIterable<DifferenceLine>,
  survey: DifferenceSurvey,
  focus: DifferenceFocusRules,
): AsyncGenerator<SortedDifference> {
  const sort = createDifferenceGrouper(survey, focus);
  for await (const line of lines) {
    const difference = sort(line);
    if (difference !== null) yield difference;
  }
}

function pairWithRecreatedRecord(
  identityNow: string,
  line: DifferenceLine,
  { added }: DifferenceSurvey,
): DifferenceLine {
  const after = line.after ?? added.get(toKindAndIdentity(line.kind, identityNow)) ?? null;
  return { ...line, change: "changed", after };
}

/** One old password matters more than the hundred missing keys that sort before it. `group` has counted the line. */
function addToGroupPreviewKeys(
  group: DifferenceGroup,
  line: DifferenceLine,
  formatLabel: (line: DifferenceLine) => string,
): void {
  const { firstKeys = [] } = group;
  const at = line.change === "removed" || line.change === "added" ? firstKeys.length : group.changed - 1;
  if (at < firstKeysMax)
    group.firstKeys = firstKeys.toSpliced(at, 0, formatLabel(line)).slice(0, firstKeysMax);
}

function addToRanges(ranges: DifferenceGroup["itemRanges"], id: number): void {
  const range = ranges.at(-1);
  if (range?.[1] === id - 1) range[1] = id;
  else ranges.push([id, id]);
}

export async function toDifferenceList(
  sorted: AsyncIterable<SortedDifference>,
  { records }: DifferenceSurvey,
  showsAccident = false,
): Promise<DifferenceList> {
  const groups: DifferenceGroup[] = [];
  const formatDifferenceLabel = (line: DifferenceLine): string =>
    toShortPrintableLine(
      line.kind === "kv"
        ? decodeDifferenceKey(line)
        : (records.get(toKindAndIdentity(line.kind, line.id))?.label ?? line.id),
      differenceLabelCharsMax,
    );
  const leftOut = createLeftOutTally(formatDifferenceLabel, showsAccident);
  for await (const difference of sorted) {
    if ("reason" in difference) {
      leftOut.add(difference);
      continue;
    }
    const { id, line } = difference;
    const group: DifferenceGroup = groups[difference.group.id] ?? {
      ...difference.group,
      title: toShortPrintableLine(difference.group.title, differenceLabelCharsMax),
      removed: 0,
      changed: 0,
      added: 0,
      items: [],
      itemRanges: [],
    };
    groups[group.id] = group;
    group[line.change === "touched" ? "changed" : line.change] += 1;
    addToRanges(group.itemRanges, id);
    if (group.kind === "kv" && !group.hasSubfolders && /\/.*\//s.test(decodeDifferenceKey(line)))
      group.hasSubfolders = true;
    if (group.items.length < itemsPerGroupMax)
      group.items.push({
        id,
        label: formatDifferenceLabel(line),
        ...(line.kind === "kv" && { keyId: toShortName(line.id).keyId }),
      });
    if (group.kind === "kv" && group.fate !== undefined)
      addToGroupPreviewKeys(group, line, formatDifferenceLabel);
  }
  const itemsPerGroup = Math.ceil(itemsMax / groups.length);
  return {
    groups: groups.map((group) => ({ ...group, items: group.items.slice(0, itemsPerGroup) })),
    ...leftOut.result(),
  };
}
