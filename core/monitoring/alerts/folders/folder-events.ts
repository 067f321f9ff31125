// What a channel with folders is told. A text names one of its folders, and nothing outside of them: no key, no other
// team, and no count of the whole loss or restore.
import { z } from "zod";
import { type LossService, listPartsNearFolder } from "#core/inspect/changes/index.ts";
import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { type ApprovalService, listRequestedFolders } from "#core/platform/approvals/index.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { FolderRestoreRow } from "#core/restore/folders/contract.ts";
import { revertRequestEndTexts } from "#core/restore/folders/names.ts";
import { describeExpiringTokens, groupTokensByExpiryDay } from "../conditions/api-token-alerts.ts";
import { formatUtcTimestamp } from "../conditions/condition-text.ts";

/** `label`: `prod/dc1` */
export type FolderScope = Datacenter & { label: string; folders: readonly string[] };
export const folderEvent = z.object({
  type: z.enum(["loss", "request", "tokens", "restore"]),
  /** Of the loss or the request. For tokens, their day. */
  id: z.string(),
  /** The one that its message links to. */
  folder: z.string(),
  title: z.string(),
  detail: z.string(),
});
export type FolderEvent = z.infer<typeof folderEvent>;
export type FolderEventDeps = {
  losses: Pick<LossService, "listConfirmed" | "readFolderPart">;
  approvals: Pick<ApprovalService, "listOpenChanges" | "findRequestState">;
};
type Loss = Awaited<ReturnType<LossService["listConfirmed"]>>[number];
type RestoreRow = FolderRestoreRow & { folder: string };
type Request = Awaited<ReturnType<ApprovalService["listOpenChanges"]>>[number];

const formatFolders = (folders: readonly string[], { label }: FolderScope): string =>
  `${formatShortList(
    folders.map((folder) => toShortPrintableLine(folder, 200)),
    3,
  )} in ${label}`;

export async function findLossEvent(
  { losses }: FolderEventDeps,
  scope: FolderScope,
  { id, startedAt, parts }: Loss,
  folder: string,
): Promise<FolderEvent | null> {
  if (listPartsNearFolder(parts, folder).length === 0) return null;
  const part = await losses.readFolderPart(id, folder);
  // If all names are back, it may have been a deploy.
  if (part?.state !== "open" || part.absentCount === 0) return null;
  const verb =
    part.absentCount === null
      ? "may have lost keys"
      : `has lost ${formatCountWithNoun(part.absentCount, "key")}`;
  return {
    type: "loss",
    id,
    folder,
    title: `${formatFolders([folder], scope)} ${verb}.`,
    detail: `Snapkeep noticed the deletion at ${formatUtcTimestamp(startedAt.toISOString())}. The folder's history shows it, and you can put the folder back there.`,
  };
}

export function findRequestEvent(scope: FolderScope, request: Request): FolderEvent | null {
  const folders = scope.folders.filter((folder) => doFoldersOverlap([folder], listRequestedFolders(request)));
  const [folder] = folders;
  if (folder === undefined || toScopeKey(request) !== toScopeKey(scope)) return null;
  return {
    type: "request",
    id: request.id,
    folder,
    title: `A revert of ${formatFolders(folders, scope)} is waiting for approval.`,
    detail: "Nothing is written until a restorer approves it.",
  };
}

export function listTokenEvents(scope: FolderScope, expiringTokens: readonly TokenView[]): FolderEvent[] {
  const findOwnFolder = ({ grants }: TokenView) =>
    scope.folders.find((folder) =>
      grants.some(
        (grant) => toScopeKey(grant) === toScopeKey(scope) && isInFolders(grant.folder ?? "", [folder]),
      ),
    );
  const ownTokens = expiringTokens.filter((token) => findOwnFolder(token) !== undefined);
  return [...groupTokensByExpiryDay(ownTokens)].map(([day, tokens]) => ({
    type: "tokens",
    id: day,
    folder: tokens.map(findOwnFolder)[0] ?? "",
    title: describeExpiringTokens(day, tokens).title,
    detail: `In use: ${formatShortList(
      tokens.map(({ name, prefix }) => `${name} (${prefix}…)`),
      10,
    )}. Run snapkeep token generate, and ask an administrator to replace it.`,
  }));
}

/** One event for each restore, with all folders that it wrote in. */
export function listRestoreEvents(scope: FolderScope, rows: readonly RestoreRow[]): FolderEvent[] {
  const rowsByRestore = Map.groupBy(rows, ({ kind, at }) => `${kind === "undo" ? "undo" : "restore"}-${at}`);
  return [...rowsByRestore].flatMap(([id, [first, ...others]]) =>
    first === undefined ? [] : toRestoreEvent(scope, id, [first, ...others]),
  );
}

function toRestoreEvent(scope: FolderScope, id: string, rows: [RestoreRow, ...RestoreRow[]]): FolderEvent {
  const [{ kind, folder, snapshotTakenAt, byName }] = rows;
  const isComplete = rows.every((row) => row.isComplete);
  const keys = formatCountWithNoun(
    rows.reduce((sum, { keyCount }) => sum + (keyCount ?? 0), 0),
    "key",
  );
  const name = formatFolders(
    rows.map((row) => row.folder),
    scope,
  );
  const title = {
    full: `A full restore ${isComplete ? "has" : "may have"} replaced ${name}.`,
    revert: `${byName ?? "Someone"} reverted ${keys} of ${name}.`,
    partial: `${byName ?? "Someone"} restored ${keys} of ${name}.`,
    undo: `Someone undid the restore of ${keys} of ${name}.`,
  }[kind];
  const sentences = [
    kind !== "undo" &&
      snapshotTakenAt !== null &&
      `It used the ${formatUtcTimestamp(snapshotTakenAt)} snapshot.`,
    !isComplete && "Some keys may differ, so check the folder's history.",
  ];
  return { type: "restore", id, folder, title, detail: sentences.filter(Boolean).join(" ") };
}

/** @returns why an event that a channel was told of has ended. "open": it hasn't. null: nothing is resolved. */
export async function explainEventEnd(
  { losses, approvals }: FolderEventDeps,
  { type, id, folder }: FolderEvent,
): Promise<string | null> {
  if (type === "request") {
    const state = await approvals.findRequestState(id);
    if (state === "waiting") return "open";
    if (state === "approved") return "The revert was approved.";
    return state && `${revertRequestEndTexts[state]} Nothing was written.`;
  }
  const part = type === "loss" ? await losses.readFolderPart(id, folder) : null;
  if (part === null) return null;
  return {
    open: "open",
    back: "The keys are back.",
    backByName: "The keys exist again, but not all values were compared.",
    intended: "The deletion was marked as intended.",
  }[part.state];
}
