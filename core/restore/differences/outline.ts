// Reads the differences again for each request, so that a comparison of any size needs little memory.
import { formatKindTitle } from "#core/engine/archive/names.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { createDifferenceMatcher, toDifferenceRow } from "#core/inspect/comparisons/index.ts";
import { parsePrefixPattern, toSubstringPattern } from "#core/inspect/contents/names.ts";
import { findCommonFolder, getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import type {
  DifferenceOutline,
  FolderRows,
  FolderRowsRequest,
  OutlineFolder,
  OutlineRequest,
  OutlineRow,
} from "./contract.ts";
import { decodeDifferenceKey } from "./left-out.ts";
import { differenceLabelCharsMax } from "./list.ts";
import type { DifferencePlacement, DifferencePlacer } from "./placement.ts";
import type { DifferenceSurvey } from "./survey.ts";

export type OutlineSource = {
  lines: AsyncIterable<DifferenceLine>;
  survey: DifferenceSurvey;
  place: DifferencePlacer;
};
type Filter = Pick<FolderRowsRequest, "kind" | "changes" | "pattern" | "keyMatch" | "churn">;

/** A folder of this size comes with all its rows, because the page opens it at once. */
const smallFolderRows = 5;
const firstRowsMax = 100;
/** The larger folders share this number of first rows. */
const outlineRows = 1_000;
const pageRows = 500;
const pathCharsMax = 500;
const finalSlash = /\/\**$/;

const findLabel = ({ kind, id }: DifferenceLine, { records }: DifferenceSurvey): string =>
  records.get(toKindAndIdentity(kind, id))?.label ?? id;

/** `shop/` for `shop`, `shop/` and `shop/*`. */
const toFolderPattern = (pattern: string): string => `${pattern.replace(finalSlash, "")}/`;

/** null: the pattern has wildcards or is empty. */
function parseFolderPattern(pattern: string): string | null {
  const folderPattern = toFolderPattern(pattern);
  if (pattern === "" || /[*?]/.test(folderPattern.replace(/\\./gs, ""))) return null;
  return folderPattern.replace(/\\(.)/gs, "$1");
}

/** @throws AppError `invalid_input` */
export function createDifferenceFilter(
  { kind, changes, pattern = "", keyMatch }: Omit<Filter, "churn">,
  survey: DifferenceSurvey,
) {
  const keyPattern = {
    folder: toFolderPattern(pattern),
    start: pattern,
    inside: toSubstringPattern(pattern),
  }[keyMatch];
  const matchesKey = createDifferenceMatcher({ kind: "kv", changes, pattern: keyPattern, churn: true });
  const matchesRecord = createDifferenceMatcher({ kind: "node", changes, pattern, churn: true });
  return (line: DifferenceLine): boolean => {
    if (kind !== undefined && line.kind !== kind) return false;
    if (line.kind === "kv") return matchesKey(line);
    return matchesRecord(line) || matchesRecord({ ...line, id: findLabel(line, survey) });
  };
}

/** Numbers the folders in the order of their first differences, which doesn't depend on the filter. */
function createFolderIdAssigner() {
  const ids = new Map<string, string>();
  return ({ section, groupId, reason, relation, title, line }: DifferencePlacement): string => {
    const name = `${section} ${groupId} ${reason} ${relation} ${line.kind} ${title}`;
    return ids.getOrInsertComputed(name, () => `${section}-${ids.size}`);
  };
}

function toRow({ line, itemId, identityNow }: DifferencePlacement, survey: DifferenceSurvey): OutlineRow {
  const { kind, name, label, change, closed, before, after, byConsul } = toDifferenceRow(line);
  return {
    kind,
    id: name?.keyId ?? line.id,
    label:
      name === null
        ? toShortPrintableLine(findLabel(line, survey), differenceLabelCharsMax) || line.id
        : label,
    change,
    closed,
    before,
    after,
    byConsul,
    ...(itemId !== undefined && { itemId }),
    ...(identityNow !== undefined && { identityNow }),
  };
}

/** The paths of a folder that only has this key so far. Titles such as "Other folders" have none. */
function findPaths({ line, title }: DifferencePlacement): Pick<OutlineFolder, "path" | "sharedPath"> {
  if (line.kind !== "kv" || !title.endsWith("/")) return {};
  const key = decodeDifferenceKey(line).slice(0, pathCharsMax);
  return { path: title.slice(0, pathCharsMax), sharedPath: getDeepestFolder(key) };
}

function createFolder(
  id: string,
  { section, groupId, reason, relation, title, line }: DifferencePlacement,
): OutlineFolder {
  return {
    id,
    section,
    ...(groupId !== undefined && { groupId }),
    ...(reason !== undefined && { reason }),
    ...(relation !== undefined && { relation }),
    kind: line.kind,
    title: toShortPrintableLine(title, differenceLabelCharsMax),
    size: 0,
    count: 0,
    changes: { removed: 0, changed: 0, added: 0, touched: 0 },
    itemIds: [],
    rows: [],
  };
}

/**
 * Counts the differences by folder, and lists the first ones of each.
 * @param open starts a pass over them.
 * @param lookUpName also knows a folder in which nothing differs, whose neighbours must not take its place.
 */
export async function readDifferenceOutline(
  open: () => Promise<OutlineSource>,
  { keyMatch, ...filter }: OutlineRequest,
  lookUpName: (name: string) => Promise<{ hasKey: boolean; hasFolder: boolean }>,
): Promise<DifferenceOutline> {
  if (keyMatch !== "auto") return countByFolder(await open(), { ...filter, keyMatch });
  const { pattern = "" } = filter;
  const keyFolder = parseFolderPattern(pattern);
  if (keyFolder !== null && (filter.kind ?? "kv") === "kv") {
    const { hasKey, hasFolder } = await lookUpName(keyFolder.slice(0, -1));
    if (!hasKey || finalSlash.test(pattern)) {
      const folderOutline = await countByFolder(await open(), { ...filter, keyMatch: "folder" });
      if (hasFolder || folderOutline.kinds.some(({ kind }) => kind === "kv")) return folderOutline;
    }
  }
  const outline = await countByFolder(await open(), { ...filter, keyMatch: "start" });
  const isPrefix = Boolean(parsePrefixPattern(pattern));
  if (!isPrefix || outline.search?.kinds.some(({ kind }) => kind === "kv")) return outline;
  return countByFolder(await open(), { ...filter, keyMatch: "inside" });
}

type KindCounts = Map<string, DifferenceOutline["kinds"][number]>;

function countKind(kinds: KindCounts, line: DifferenceLine): void {
  kinds.getOrInsertComputed(line.kind, () => ({
    kind: line.kind,
    title: formatKindTitle(line),
    count: 0,
  })).count += 1;
}

async function countByFolder(
  { lines, survey, place }: OutlineSource,
  filter: Filter,
): Promise<DifferenceOutline> {
  const { pattern = "", keyMatch } = filter;
  const matches = createDifferenceFilter(filter, survey);
  const keyFolder = keyMatch === "folder" ? parseFolderPattern(pattern) : null;
  const hasSearchedName = pattern === "" ? null : createDifferenceFilter({ pattern, keyMatch }, survey);
  const findFolderId = createFolderIdAssigner();
  const folders = new Map<string, OutlineFolder>();
  const kinds: KindCounts = new Map();
  const searchedKinds: KindCounts = new Map();
  let searchedTotal = 0;
  const counts = { total: 0, churn: 0 };
  for await (const compared of lines) {
    const placement = place(compared);
    if (placement === null) continue;
    const { line, section, itemId } = placement;
    const id = findFolderId(placement);
    const isSearched = hasSearchedName?.(line) ?? false;
    if (keyFolder !== null && !isSearched) continue;
    counts[section === "churn" ? "churn" : "total"] += 1;
    if (section === "churn" && !filter.churn) continue;
    countKind(kinds, line);
    if (isSearched) countKind(searchedKinds, line);
    if (isSearched && section !== "churn") searchedTotal += 1;
    const folder = folders.getOrInsertComputed(id, () => createFolder(id, placement));
    folder.size += 1;
    if (!matches(line)) continue;
    if (folder.count === 0 && section !== "churn") Object.assign(folder, findPaths(placement));
    if (folder.sharedPath !== undefined)
      folder.sharedPath = findCommonFolder(folder.sharedPath, decodeDifferenceKey(line));
    folder.count += 1;
    folder.changes[line.change] += 1;
    if (itemId !== undefined) folder.itemIds.push(itemId);
    if (folder.rows.length < firstRowsMax) folder.rows.push(toRow(placement, survey));
  }
  const matching = [...folders.values()].filter(({ count }) => count > 0);
  const rowsPerFolder = Math.ceil(outlineRows / matching.length);
  for (const { count, rows } of matching) if (count > smallFolderRows) rows.splice(rowsPerFolder);
  const search = { pattern, total: searchedTotal, kinds: sortKeysFirst([...searchedKinds.values()]) };
  // A policy or a config entry can have a folder's name, but isn't in that folder.
  const isFolder = keyFolder !== null && search.kinds.every(({ kind }) => kind === "kv");
  return {
    ...counts,
    keyMatch,
    ...(isFolder ? { keyFolder } : pattern !== "" && { search }),
    kinds: sortKeysFirst([...kinds.values()]),
    folders: sortKeysFirst(matching),
  };
}

const sortKeysFirst = <Item extends { kind: string }>(items: readonly Item[]): Item[] =>
  items.toSorted((first, second) => Number(second.kind === "kv") - Number(first.kind === "kv"));

/** The next rows of one folder. */
export async function readFolderRows(
  { lines, survey, place }: OutlineSource,
  request: FolderRowsRequest,
): Promise<FolderRows> {
  const matches = createDifferenceFilter(request, survey);
  const findFolderId = createFolderIdAssigner();
  const rows: OutlineRow[] = [];
  let position = 0;
  for await (const compared of lines) {
    const placement = place(compared);
    if (placement === null || findFolderId(placement) !== request.folder || !matches(placement.line))
      continue;
    if (position >= request.from) rows.push(toRow(placement, survey));
    position += 1;
    if (rows.length === pageRows) break;
  }
  return { rows };
}
