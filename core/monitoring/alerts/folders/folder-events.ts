// What a channel with folders is told. A text names one of its folders, and nothing outside of them: no key, no other
// team, and no count of the whole loss or restore.
import { type LossService, listPartsNearFolder } from "#core/inspect/changes/index.ts";
import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { type ApprovalService, listRequestedFolders } from "#core/platform/approvals/index.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { FolderRestoreRow } from "#core/restore/folders/contract.ts";
import { describeExpiringTokens, groupTokensByExpiryDay } from "../conditions/api-token-alerts.ts";
import { formatUtcTimestamp } from "../conditions/condition-text.ts";

/** `label`: `prod/dc1` */
export type FolderScope = Datacenter & { label: string; folders: readonly string[] };
export type FolderEvent = {
  type: "loss" | "request" | "tokens" | "restore";
  /** Of the loss or the request. For tokens, their day. */
  id: string;
  folder: string;
  title: string;
  detail: string;
};
export type FolderEventDeps = {
  losses: Pick<LossService, "listAlerting" | "readFolderPart">;
  approvals: Pick<ApprovalService, "listOpenChanges" | "findRequestState">;
};
type Loss = Awaited<ReturnType<LossService["listAlerting"]>>[number];
type Request = Awaited<ReturnType<ApprovalService["listOpenChanges"]>>[number];

const formatFolder = (folder: string, { label }: FolderScope): string =>
  `${toShortPrintableLine(folder, 200)} in ${label}`;

export async function findLossEvent(
  { losses }: FolderEventDeps,
  scope: FolderScope,
  { id, startedAt, parts }: Loss,
  folder: string,
): Promise<FolderEvent | null> {
  if (listPartsNearFolder(parts, folder).length === 0) return null;
  const part = await losses.readFolderPart(id, folder);
  if (part?.state !== "open") return null;
  const verb =
    part.lostCount === null ? "may have lost keys" : `has lost ${formatCountWithNoun(part.lostCount, "key")}`;
  return {
    type: "loss",
    id,
    folder,
    title: `${formatFolder(folder, scope)} ${verb}.`,
    detail: `Snapkeep noticed the deletion at ${formatUtcTimestamp(startedAt.toISOString())}. The folder's history shows it, and you can put the folder back there.`,
  };
}

export const listRequestEvents = (scope: FolderScope, requests: readonly Request[]): FolderEvent[] =>
  requests
    .filter((request) => toScopeKey(request) === toScopeKey(scope))
    .flatMap((request) =>
      scope.folders
        .filter((folder) => doFoldersOverlap([folder], listRequestedFolders(request)))
        .map((folder) => ({
          type: "request",
          id: request.id,
          folder,
          title: `A revert of ${formatFolder(folder, scope)} is waiting for approval.`,
          detail: "Nothing is written until a restorer approves it.",
        })),
    );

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
    ...describeExpiringTokens(day, tokens),
  }));
}

export function toRestoreEvent(scope: FolderScope, row: FolderRestoreRow & { folder: string }): FolderEvent {
  const { kind, at, folder, keyCount, snapshotTakenAt, byName, isComplete } = row;
  const keys = formatCountWithNoun(keyCount ?? 0, "key");
  const name = formatFolder(folder, scope);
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
  return { type: "restore", id: `${kind}-${at}`, folder, title, detail: sentences.filter(Boolean).join(" ") };
}

const requestEndTexts = {
  approved: "The revert was approved.",
  declined: "The revert was declined, and nothing was written.",
  withdrawn: "The request was withdrawn, and nothing was written.",
  expired: "Nobody approved it in time, and nothing was written.",
  outdated: "The request is outdated, and nothing was written.",
};

/** @returns why an event that a channel was told of has ended. "open": it hasn't. null: nothing is resolved. */
export async function explainEventEnd(
  { losses, approvals }: FolderEventDeps,
  { type, id, folder }: FolderEvent,
): Promise<string | null> {
  if (type === "request") {
    const state = await approvals.findRequestState(id);
    return state === "waiting" ? "open" : state && requestEndTexts[state];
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
