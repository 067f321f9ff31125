import type { z } from "zod";
import { pageKeyBytesFull, toShortName } from "#core/engine/archive/contents-index/index.ts";
import { createFieldError } from "#core/kernel/errors.ts";
import {
  isAclKind,
  type PartialRestoreItem,
  type PartialRestoreItemsPage,
  partialRestoreActions,
  type partialRestoreItemsInput,
  partialRestoreResults,
} from "../contract.ts";
import type { PartialRestoreFiles } from "./files.ts";
import { type PlanItem, parsePlanItem } from "./plan-item.ts";
import { type ItemResult, loadPlanResults } from "./results.ts";

/** Reads one page of a plan from its file. The cursor is the position of the next line. */
export async function readPlanItemsPage(
  files: PartialRestoreFiles,
  input: z.output<typeof partialRestoreItemsInput>,
): Promise<PartialRestoreItemsPage> {
  const from = toOffset(input.cursor, await files.readFileSize(input.id, "items"));
  const show = parseItemFilters(input.show);
  const results = await loadPlanResults(files, input.id);
  const rows: PartialRestoreItem[] = [];
  let nameBytes = 0;
  for await (const { text, at } of files.readLines(input.id, "items", from)) {
    const item = parsePlanItem(text);
    const result = results.byItem.get(item.n);
    if (show !== null && !show.has(item.action) && !(result !== undefined && show.has(result.result)))
      continue;
    if (rows.length === input.limit || nameBytes >= pageKeyBytesFull) return { rows, nextCursor: String(at) };
    rows.push(toRow(item, result));
    nameBytes += item.id.length;
  }
  return { rows, nextCursor: null };
}

/** Finds an item by the `key` of its row. */
export async function findPlanItem(
  files: PartialRestoreFiles,
  id: string,
  key: string,
): Promise<PlanItem | null> {
  // Parsing 200,000 lines would take seconds. Only the start is compared, because rows shorten long names.
  const idStart = JSON.stringify(key.slice(key.indexOf(":") + 1)).slice(0, 1_000);
  for await (const { text } of files.readLines(id, "items")) {
    const item = text.includes(idStart) ? parsePlanItem(text) : null;
    if (item !== null && toRow(item, undefined).key === key) return item;
  }
  return null;
}

/** The items of these rows of keys, by the `key` of the row. */
export async function findKeyItems(
  files: PartialRestoreFiles,
  id: string,
  keys: ReadonlySet<string>,
): Promise<Map<string, PlanItem>> {
  const items = new Map<string, PlanItem>();
  for await (const item of files.readItems(id)) {
    if (items.size === keys.size) break;
    const { key } = toRow(item, undefined);
    if (item.kind === "kv" && keys.has(key)) items.set(key, item);
  }
  return items;
}

/** The labels of the ACL records that a plan creates, by their identity in the snapshot. */
export async function readCreatedAcls(files: PartialRestoreFiles, id: string): Promise<Map<string, string>> {
  const labels = new Map<string, string>();
  for await (const item of files.readItems(id)) {
    if (item.action === "create" && isAclKind(item.kind)) labels.set(item.id, item.label);
  }
  return labels;
}

function toRow(item: PlanItem, result: ItemResult | undefined): PartialRestoreItem {
  const { kind, id, label, action, liveBytes, snapshotBytes, closed, parts } = item;
  const name = kind === "kv" ? toShortName(id) : null;
  return {
    key: `${kind}:${name?.keyId ?? id}`,
    kind,
    label: name?.text ?? label,
    name,
    action,
    liveBytes,
    snapshotBytes,
    closed,
    parts,
    detail: item.detail ?? "",
    result: result?.result ?? null,
    resultText: result?.text ?? "",
  };
}

function toOffset(cursor: string | undefined, fileBytes: number): number {
  const from = Number(cursor ?? 0);
  if (Number.isSafeInteger(from) && from >= 0 && from <= fileBytes) return from;
  throw createFieldError("cursor", "Invalid page.");
}

const allowedFilters: readonly string[] = [...partialRestoreActions, ...partialRestoreResults];

function parseItemFilters(show: string | undefined): ReadonlySet<string> | null {
  const filters = (show ?? "")
    .split(",")
    .map((filter) => filter.trim())
    .filter((filter) => filter !== "");
  const unknownFilter = filters.find((filter) => !allowedFilters.includes(filter));
  if (unknownFilter !== undefined) throw createFieldError("show", `Unknown filter "${unknownFilter}".`);
  return filters.length === 0 ? null : new Set(filters);
}
