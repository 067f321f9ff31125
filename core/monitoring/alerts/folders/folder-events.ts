// What a channel with folders is told. A text names one of its folders, and nothing outside of them: no key, no other
// team, and no count of the whole loss or restore.

import { z } from "zod";
import {
  isNoticeOrSmaller,
  type LossService,
  listPartsNearFolder,
  secondLookMs,
} from "#core/inspect/changes/index.ts";
import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { severities } from "#core/monitoring/channels/names.ts";
import { type ApprovalService, listRequestedFolders } from "#core/platform/approvals/index.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { FolderRestoreRow } from "#core/restore/folders/contract.ts";
import { revertRequestEndTexts } from "#core/restore/folders/names.ts";
import {
  describeExpiringTokens,
  explainTokenExpiryEnd,
  groupTokensByExpiryDay,
} from "../conditions/api-token-alerts.ts";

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
  severity: z.enum(severities).default("warning"),
  /** The absent keys of a loss, if that is known. */
  count: z.number().nullable().default(null),
});
/** `isGrowing`: its loss has taken in keys that a deploy may still write again. */
export type FolderEvent = z.infer<typeof folderEvent> & { isGrowing?: boolean };
export type FolderEventDeps = {
  losses: Pick<LossService, "listConfirmed" | "createFolderPartReader">;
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
  { id, startedAt, grewAt, parts, currentLevel }: Loss,
  { folder, now }: { folder: string; now: Date },
): Promise<FolderEvent | null> {
  if (listPartsNearFolder(parts, folder).length === 0) return null;
  const isNotice = isNoticeOrSmaller(currentLevel);
  const isGrowing = Math.abs(now.getTime() - grewAt.getTime()) < secondLookMs;
  if (isNotice && isGrowing) return null;
  const part = await (await losses.createFolderPartReader(id))?.(folder);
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
    severity: isNotice && part.keepsMostKeys ? "notice" : "warning",
    count: part.absentCount,
    isGrowing,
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
    severity: "warning",
    count: null,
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
    severity: "warning",
    count: null,
    folder: tokens.map(findOwnFolder)[0] ?? "",
    title: describeExpiringTokens(day, tokens).title,
    detail: `In use: ${formatShortList(
      tokens.map(({ name, prefix }) => `${name} (${prefix}…)`),
      10,
    )}. Run snapkeep token generate, and ask an administrator to replace it.`,
  }));
}

export function toRestoreEvent(scope: FolderScope, row: RestoreRow): FolderEvent {
  const { kind, at, folder, snapshotTakenAt, byName, isComplete, keyCount } = row;
  const id = `${kind === "undo" ? "undo" : "restore"}-${at}`;
  const keys = formatCountWithNoun(keyCount ?? 0, "key");
  const name = formatFolders([folder], scope);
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
  return {
    type: "restore",
    id,
    folder,
    severity: "notice",
    count: null,
    title,
    detail: sentences.filter(Boolean).join(" "),
  };
}

/** @returns why an event that is no longer found has ended. null: it hasn't. */
export async function explainEventEnd(
  { losses, approvals }: FolderEventDeps,
  { folders }: FolderScope,
  { type, id, folder }: FolderEvent,
  now: Date,
): Promise<string | null> {
  if (!folders.includes(folder)) return "This channel no longer gets the messages about that folder.";
  if (type === "tokens") return explainTokenExpiryEnd(id, now.getTime());
  if (type === "request") {
    const state = await approvals.findRequestState(id);
    if (state === "waiting") return null;
    if (state === "approved") return "The revert was approved.";
    return state === null
      ? "The request is no longer pending."
      : `${revertRequestEndTexts[state]} Nothing was written.`;
  }
  const part = await (await losses.createFolderPartReader(id))?.(folder);
  return {
    open: null,
    back: "The keys are back.",
    backByName: "The keys exist again, but not all values were compared.",
    intended: "The deletion was marked as intended.",
    forgotten: "Snapkeep no longer follows this deletion. The keys may still be missing.",
  }[part?.state ?? "forgotten"];
}
