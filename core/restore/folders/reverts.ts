import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import { parseSince } from "#core/inspect/changes/index.ts";
import type { Disclosure } from "#core/inspect/contents/index.ts";
import { doFoldersOverlap, listOutermostFolders } from "#core/kernel/consul/key-folders.ts";
import { createFieldError, createPublicError, nullIfNotFound } from "#core/kernel/errors.ts";
import { describeErrorCode } from "#core/kernel/operations/fixed-error.ts";
import { type Caller, findCallerUserId } from "#core/kernel/operations/operation.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { findConfiningFolders, findFolderCallerId } from "#core/platform/access/index.ts";
import { type ApprovalService, isRequestedBy, listRequestedFolders } from "#core/platform/approvals/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import type { PartialRestore, PartialRestoreState } from "#core/restore/partial/contract.ts";
import {
  describeComparison,
  describeDoubts,
  listRevertedFolders,
  listRevertSelections,
  type PartialRestoreService,
  type PlanApplier,
  parseStoredPlanFacts,
  readApprovalRequests,
  requestPlanApproval,
  type StoredPlanFacts,
  toRevertChoice,
} from "#core/restore/partial/index.ts";
import type { applyRevertInput, FolderRevert, revertInput, revertPageInput } from "./contract.ts";
import { isRevertRefused } from "./names.ts";
import type { FolderService } from "./service.ts";

export type RevertDeps = {
  folders: FolderService;
  snapshots: SnapshotService;
  partialRestores: PartialRestoreService;
  approvals: Pick<
    ApprovalService,
    "requestApprovalIfRequired" | "loadRequests" | "readShownInput" | "listOpenChanges"
  >;
  clock: Clock;
};

const runningStates: readonly PartialRestoreState[] = ["planning", "applying", "undoing"];

/** The stored texts can have Consul's words. */
function describeOutcomeWithFixedText(
  { state, selections, missing, appliedAt }: PartialRestore,
  { revert, fixedFailureText }: StoredPlanFacts,
): string | null {
  const comparison = describeComparison(selections);
  const cause = fixedFailureText || describeErrorCode(null);
  const texts: Partial<Record<PartialRestoreState, string[]>> = {
    applied: [comparison.applied],
    partial: [missing.count > 0 ? comparison.partial : "", describeDoubts(revert), fixedFailureText],
    failed: [appliedAt === null ? "" : "Nothing was written.", cause],
    interrupted: [comparison.interrupted, cause],
  };
  return texts[state]?.filter(Boolean).join(" ") ?? null;
}

const toFullNames = (folder: string, names: readonly string[]): string[] =>
  [...new Set(names.map((name) => (name.startsWith(folder) ? name : folder + name)))].sort();

/** @throws AppError `invalid_input` */
export function requireRevertedFolders({
  folder,
  folders,
  only,
  change,
}: z.output<typeof revertInput>): string[] {
  const refuse = (field: string, userMessage: string) => createFieldError(field, userMessage);
  if (folders === undefined) {
    if (folder === undefined) throw refuse("folder", '"folder" is required.');
    return [folder];
  }
  if (folder !== undefined) throw refuse("folders", 'Use either "folder" or "folders".');
  if (folders.length > 1 && (only ?? change) !== undefined)
    throw refuse("folders", '"only" and "change" need a single folder.');
  return listOutermostFolders(folders);
}

/** Plans, shows and applies reverts. The partial restore does the work. */
export function createReverts(deps: RevertDeps) {
  const { folders, snapshots, partialRestores, approvals, clock } = deps;

  async function readApplier(
    { caller, subject }: OperationRunContext,
    snapshotId: string,
  ): Promise<PlanApplier> {
    const { scopes = [] } = subject.target;
    const id = findFolderCallerId(caller, "folder.restore", scopes);
    return {
      userId: findCallerUserId(caller),
      folderCaller:
        id === null
          ? null
          : { id, isOwnSnapshot: await folders.isOwnRecentSnapshot(caller, scopes, snapshotId) },
    };
  }

  /** A snapshot of another datacenter gets the same answer as an unknown one. */
  async function requireSnapshotId(dc: Datacenter, to: string): Promise<string> {
    if (!to.startsWith("s-")) {
      const until = parseSince(to, clock.nowMs());
      if (until.getTime() > clock.nowMs())
        throw createPublicError("invalid_input", `${to} is in the future.`);
      const latest = (await snapshots.findLatestVerified([dc], until)).get(toScopeKey(dc));
      if (latest !== undefined) return latest.id;
      throw createPublicError(
        "not_found",
        `${dc.datacenter} has no verified snapshot from ${until.toISOString()} or earlier. An upload only counts if you give its ID.`,
      );
    }
    const snapshot = await snapshots.get(to).catch(nullIfNotFound);
    if (snapshot === null || toScopeKey(snapshot) !== toScopeKey(dc))
      throw createPublicError("not_found", `This cluster's ${dc.datacenter} has no snapshot ${to}.`);
    if (snapshot.state === "verified" || snapshot.state === "stale") return to;
    throw createPublicError("conflict", `Snapshot ${to} isn't good (${snapshot.state}). Choose another one.`);
  }

  async function requireLaterSnapshotId(dc: Datacenter, change: string, snapshotId: string): Promise<string> {
    const later = await snapshots.get(await requireSnapshotId(dc, change));
    if (later.takenAt > (await snapshots.get(snapshotId)).takenAt) return later.id;
    throw createPublicError("invalid_input", `Snapshot ${later.id} isn't later than ${snapshotId}.`);
  }

  return {
    async listWaitingIds(caller: Caller, dc: Datacenter, folder: string): Promise<string[]> {
      const requests = (await approvals.listOpenChanges()).filter((request) => {
        const names = listRequestedFolders(request);
        if (toScopeKey(request) !== toScopeKey(dc) || !doFoldersOverlap([folder], names)) return false;
        const scopes = names.map((name) => ({ ...dc, folder: name }));
        return caller.kind === "system" || evaluateAccess(caller, "folder.restore", scopes).allowed;
      });
      return requests.map(({ basis }) => basis);
    },

    async plan(context: OperationRunContext, dc: Datacenter, input: z.output<typeof revertInput>) {
      const names = requireRevertedFolders(input);
      const snapshotId = await requireSnapshotId(dc, input.to);
      const only = input.only && toFullNames(names[0] ?? "", input.only);
      const change = input.change && (await requireLaterSnapshotId(dc, input.change, snapshotId));
      const selections = names.map((folder) => ({ folder, only, change }));
      const requestedFolders = await folders.listRequestedFolders(snapshotId);
      const repeatedFolders = await partialRestores.listRepeatedFolders(snapshotId, selections);
      const request = {
        ...dc,
        snapshotId,
        selections,
        choose: async () =>
          toRevertChoice({ folders: names, only, change, requestedFolders, repeatedFolders }),
      };
      const by = { ...toStartedBy(context), ...(await readApplier(context, snapshotId)) };
      return { snapshotId, job: await partialRestores.preparePlan(request, by, context.tx) };
    },

    async get(
      context: OperationRunContext,
      input: z.output<typeof revertPageInput>,
      disclosure: Disclosure | null,
    ): Promise<FolderRevert> {
      const { caller } = context;
      const plan = await partialRestores.get(input.id);
      const record = await partialRestores.loadRecord(input.id);
      const facts = parseStoredPlanFacts(record);
      const { revert, fixedFailureText, isOutage } = facts;
      const { state } = plan;
      const page = runningStates.includes(state)
        ? { rows: [], nextCursor: null }
        : await partialRestores.listItems({ ...input, show: "create,update,delete" });
      const valuesByKey =
        disclosure &&
        (await partialRestores.values.readKeys(
          record,
          page.rows.map(({ key }) => key),
          disclosure,
        ));
      const restoredSinceNames = new Set(revert?.restoredSince?.names);
      const request = (await approvals.loadRequests([plan.id]))(plan.id);
      const { folder = "", only = null, change = null } = listRevertSelections(plan.selections)[0] ?? {};
      return {
        ...plan,
        folder,
        folders: listRevertedFolders(plan.selections),
        only,
        change,
        leftOut: revert?.leftOut ?? { count: 0, names: [] },
        isAtomic: revert?.isAtomic ?? true,
        restoredSince: revert?.restoredSince ?? null,
        causeText: `${describeDoubts(revert)} ${fixedFailureText}`.trim() || null,
        locks: revert?.locks ?? 0,
        lockNames: revert?.lockNames ?? [],
        approvalText:
          state === "planned"
            ? await partialRestores.explainApprovalNeed(record, await readApplier(context, plan.snapshotId))
            : null,
        requestState: (await readApprovalRequests(approvals, [plan], caller))(plan)?.state,
        decline:
          request?.state === "declined" && isRequestedBy(request, caller)
            ? { byName: request.endedByName ?? "Someone", reason: request.endReason }
            : null,
        outcomeText:
          findConfiningFolders(caller, plan) === null
            ? plan.outcomeText
            : describeOutcomeWithFixedText(plan, facts),
        refusalText: revert?.refusal?.text ?? null,
        earlierSnapshotId: revert?.refusal?.earlierSnapshotId ?? null,
        isOutage,
        rows: page.rows.flatMap(({ key, name, action, result }) =>
          name === null
            ? []
            : {
                ...name,
                action,
                result,
                isRestoredSince: restoredSinceNames.has(name.text),
                values: valuesByKey?.get(key) ?? null,
              },
        ),
        nextCursor: page.nextCursor,
      };
    },

    async applyOrRequest(context: OperationRunContext, applyInput: z.output<typeof applyRevertInput>) {
      const input = { ...applyInput, strict: false };
      const { id } = input;
      await partialRestores.reopenAfterOutage(id, context.tx);
      const plan = await partialRestores.get(id);
      if (!plan.canApply)
        throw createPublicError(
          "conflict",
          `This revert can't be applied, because it is ${plan.state === "planned" ? "too old" : plan.state}.`,
        );
      const record = await partialRestores.loadRecord(id);
      const refusalText = parseStoredPlanFacts(record).revert?.refusal?.text ?? null;
      if (isRevertRefused({ refusalText }, input.accepted))
        throw createPublicError(
          "conflict",
          `${refusalText} To apply it anyway, add "reverted" to "accepted".`,
        );
      const applier = await readApplier(context, plan.snapshotId);
      const approvalText = await partialRestores.explainApprovalNeed(record, applier);
      if ((await requestPlanApproval(approvals, context, { ...plan, approvalText }, input)) !== null)
        return { id, waiting: true };
      const by = { ...toStartedBy(context), ...applier, isApproved: false };
      startJobAfterCommit(context, await partialRestores.prepareApply(input, by, context.tx));
      return { id, waiting: false };
    },
  };
}
