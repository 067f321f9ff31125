import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { chooseSecretDisclosure, toAuditOutcomeIfDisclosed } from "#core/inspect/contents/index.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { describeErrorCode } from "#core/kernel/operations/fixed-error.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { findConfiningFolders } from "#core/platform/access/index.ts";
import { startJobAfterCommit } from "#core/platform/jobs/index.ts";
import { formatPartialRestoreLabel } from "#core/restore/partial/index.ts";
import {
  appliedRevert,
  applyRevertInput,
  type ChangedFolderKey,
  folderLog,
  folderLogInput,
  folderObjectRef,
  folderRevert,
  folderSnapshot,
  folderSnapshotInput,
  type NamedDatacenter,
  planRevertInput,
  revertPageInput,
} from "./contract.ts";
import { createReverts, type RevertDeps, requireRevertedFolders } from "./reverts.ts";
import { createFolderTargetLoaders, type FolderTargetDeps } from "./targets.ts";

const formatDatacenterLabel = ({ datacenter, clusterName }: NamedDatacenter): string =>
  `${datacenter} in ${clusterName}`;

const formatRevertLabel = (dc: NamedDatacenter, folders: readonly string[], snapshotId: string): string =>
  formatPartialRestoreLabel({ ...dc, snapshotId, selections: folders.map((folder) => ({ folder })) });

/** Reading names leaves no entry, and neither do values that are all redacted. */
function judgeDisclosedValues(keys: readonly Pick<ChangedFolderKey, "text" | "values">[]) {
  const names = keys
    .filter(
      ({ values }) => values !== null && toAuditOutcomeIfDisclosed(values.before, values.after) !== null,
    )
    .map(({ text }) => text);
  return names.length === 0
    ? null
    : { outcome: "ok" as const, detail: formatShortList([...new Set(names)], 20) };
}

/** @throws AppError `forbidden` */
function assertMayReadValues({ caller, subject }: OperationRunContext): void {
  if (caller.kind === "system") return;
  const access = evaluateAccess(caller, "folder.restore", subject.target.scopes ?? []);
  if (!access.allowed) throw createPublicError("forbidden", `${access.reason}.`);
}

/** All that the folder role can do. No other operation may use the permissions `folder.read` and `folder.restore`. */
export function createFolderOperations(deps: FolderTargetDeps & RevertDeps) {
  const { folders, clusters, snapshots } = deps;
  const { resolveDatacenter, loadDatacenterTarget, loadRevertTarget, loadSnapshotTarget } =
    createFolderTargetLoaders(deps);
  const reverts = createReverts(deps);
  const restoring = { permission: "folder.restore", seenWith: "folder.read" } as const;

  return {
    "folders.log": defineOperation({
      api: ["GET /folders/log", "List the changes of a folder, newest first"],
      uses: "contents",
      input: folderLogInput,
      output: folderLog,
      permission: "folder.read",
      seenWith: "folder.read",
      audit: "read",
      auditAction: "folder.log",
      target: ({ caller }, input) =>
        loadDatacenterTarget(
          caller,
          input,
          [input.folder],
          (dc) => `${input.folder} of ${formatDatacenterLabel(dc)}`,
        ),
      judge: ({ now, rows }) =>
        judgeDisclosedValues(
          [now, ...rows].flatMap((step) => (step !== null && "keys" in step ? step.keys : [])),
        ),
      run: async (context, input) => {
        const { caller, subject } = context;
        if (input.values) {
          subject.action = "folder.values";
          assertMayReadValues(context);
        }
        const disclosure = input.values ? chooseSecretDisclosure(caller, input.masked) : null;
        const dc = await resolveDatacenter(caller, input);
        const ownFolders = findConfiningFolders(caller, dc);
        const log = await folders.readLog(
          { dc, folder: input.folder, disclosure, ownFolders, subject },
          input,
        );
        return { ...log, waitingRevertIds: await reverts.listWaitingIds(caller, dc, input.folder) };
      },
    }),
    "folders.planRevert": defineOperation({
      api: [
        "POST /folders/reverts",
        "Plan to revert folders to a snapshot; nothing is written without `apply`",
        { status: 202, waitsWith: "folders.getRevert" },
      ],
      ...restoring,
      uses: "restore",
      input: planRevertInput,
      output: folderObjectRef,
      audit: "long-act",
      auditAction: "recovery.plan",
      target: ({ caller }, input) => {
        const names = requireRevertedFolders(input);
        return loadDatacenterTarget(caller, input, names, (dc) => formatRevertLabel(dc, names, input.to));
      },
      run: async (context, input) => {
        const dc = await resolveDatacenter(context.caller, input);
        const { snapshotId, job } = await reverts.plan(context, pickScope(dc), input);
        const label = formatRevertLabel(dc, requireRevertedFolders(input), snapshotId);
        context.subject.target = { ...context.subject.target, label, snapshotId };
        return startJobAfterCommit(context, job);
      },
    }),
    "folders.getRevert": defineOperation({
      api: [
        "GET /folders/reverts/{id}",
        "Get a revert, with a page of its keys",
        { waitsWith: "folders.getRevert" },
      ],
      ...restoring,
      input: revertPageInput,
      output: folderRevert,
      audit: "read",
      auditAction: "recovery.get",
      target: (_, { id }) => loadRevertTarget(id),
      judge: ({ rows }) => judgeDisclosedValues(rows),
      run: (context, input) => {
        if (input.values) context.subject.action = "folder.values";
        return reverts.get(
          context,
          input,
          input.values ? chooseSecretDisclosure(context.caller, input.masked) : null,
        );
      },
    }),
    "folders.applyRevert": defineOperation({
      api: [
        "POST /folders/reverts/{id}/apply",
        "Apply a revert, or ask for approval if it needs that",
        { status: 202, waitsWith: "folders.getRevert" },
      ],
      ...restoring,
      uses: "restore",
      input: applyRevertInput,
      output: appliedRevert,
      audit: "long-act",
      signIn: "recent",
      auditAction: "recovery.apply",
      target: (_, { id }) => loadRevertTarget(id),
      reason: ({ reason }) => reason,
      judge: ({ waiting }) => (waiting ? { outcome: "ok" } : null),
      run: reverts.applyOrRequest,
    }),
    "folders.takeSnapshot": defineOperation({
      api: [
        "POST /folders/snapshots",
        "Take a snapshot to revert a folder to",
        { status: 202, waitsWith: "folders.getSnapshot" },
      ],
      ...restoring,
      uses: "snapshot",
      input: folderSnapshotInput,
      output: folderObjectRef,
      audit: "long-act",
      auditAction: "snapshot.take",
      target: ({ caller }, input) =>
        loadDatacenterTarget(
          caller,
          input,
          input.folder === undefined ? [] : [input.folder],
          formatDatacenterLabel,
        ),
      run: async (context, input) => {
        const dc = pickScope(await resolveDatacenter(context.caller, input));
        const job = await folders.prepareTake(dc, input, context);
        context.subject.target = { ...context.subject.target, id: job.id };
        return startJobAfterCommit(context, job);
      },
    }),
    "folders.getSnapshot": defineOperation({
      api: [
        "GET /folders/snapshots/{id}",
        "Get the state and the time of a snapshot",
        { waitsWith: "folders.getSnapshot" },
      ],
      ...restoring,
      input: folderObjectRef,
      output: folderSnapshot,
      audit: "none",
      auditAction: "snapshot.get",
      target: ({ caller }, { id }) => loadSnapshotTarget(caller, id),
      run: async ({ caller }, { id }) => {
        const dc = folders.findWaitingSnapshot(id);
        if (dc !== null) {
          const { name: clusterName } = await clusters.get(dc.clusterId);
          return { id, state: "waiting" as const, ...dc, clusterName, takenAt: null, failureText: null };
        }
        const snapshot = await snapshots.get(id);
        const { state, clusterName, datacenter, takenAt, failureCode, failureText } = snapshot;
        const isFixed = failureText !== null && findConfiningFolders(caller, snapshot) !== null;
        const text = isFixed ? describeErrorCode(failureCode) : failureText;
        return { id, state, clusterName, datacenter: datacenter ?? "", takenAt, failureText: text };
      },
    }),
  };
}
