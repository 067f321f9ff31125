// An approved action runs as its approver, so its own entries don't name who wanted it. The README has the links.

import type { Database } from "#core/engine/db/index.ts";
import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import type { AuditApproval, AuditEntry } from "../contract.ts";
import { type ApprovalEntryStore, createApprovalEntryStore, type LinkedEntry } from "./approval-store.ts";

type EntryIds = Pick<AuditEntry, "targetId" | "requestId" | "correlationId">;
/** `correlationIds`: those of the request, the approval and the action. `targetId`: that of the action. */
type ApprovedAction = AuditApproval & { targetId: string | null; correlationIds: string[] };
export type ApprovalLookup = (entry: Pick<AuditEntry, "correlationId">) => ApprovedAction | null;

const entriesAtOnce = 200;

const isRestoreId = (id: string | null): id is string => /^[rv]-/.test(id ?? "");

/** Finds out who requested and who approved the action of an entry. Only for the log's pages and evidence reports. */
export function createApprovalReader(db: Database) {
  const store = createApprovalEntryStore(db);

  async function findApprovedActions(
    restoreIds: string[],
    entries: readonly EntryIds[],
  ): Promise<ApprovedAction[]> {
    const steps = await store.listRestoreSteps(restoreIds);
    const requestIds = [...new Set([...entries, ...steps].map(({ requestId }) => requestId))];
    if (requestIds.length === 0) return [];
    const approvals = await store.listApprovals(
      requestIds,
      entries.map(({ correlationId }) => correlationId),
    );
    return [
      ...(await readApprovedFullRestores(store, steps)),
      ...(await readOtherApprovedActions(store, approvals)),
    ];
  }

  return {
    async loadForEntries(entries: readonly EntryIds[]): Promise<ApprovalLookup> {
      const byCorrelation = new Map<string, ApprovedAction>();
      for (const batch of splitIntoBatches(entries, entriesAtOnce)) {
        for (const action of await findApprovedActions(
          batch.map(({ targetId }) => targetId).filter(isRestoreId),
          batch,
        ))
          for (const id of action.correlationIds) byCorrelation.set(id, action);
      }
      return ({ correlationId }) => byCorrelation.get(correlationId) ?? null;
    },
  };
}

async function readApprovedFullRestores(
  store: ApprovalEntryStore,
  steps: readonly LinkedEntry[],
): Promise<ApprovedAction[]> {
  const actions: ApprovedAction[] = [];
  for (const approval of steps.filter(
    ({ action, outcome }) => action === "restore.approve" && outcome === "ok",
  )) {
    const run = steps.find(
      ({ action, requestId }) => action === "restore.run" && requestId === approval.requestId,
    );
    if (run !== undefined)
      actions.push(toApprovedAction(await store.listRequests(run.correlationId), approval, [run]));
  }
  return actions;
}

async function readOtherApprovedActions(
  store: ApprovalEntryStore,
  approvals: readonly LinkedEntry[],
): Promise<ApprovedAction[]> {
  const actions: ApprovedAction[] = [];
  for (const approval of approvals.filter(({ outcome }) => outcome === "intent")) {
    const end = approvals.find(
      ({ correlationId, outcome }) => correlationId === approval.correlationId && outcome !== "intent",
    );
    const effects = (await store.listEntriesDuring(approval, end?.entry)).filter(
      ({ outcome }) => outcome === "ok" || outcome === "intent",
    );
    const [effect] = effects;
    // The approval was refused, or its action was.
    if (effect === undefined) continue;
    const requests = await store.listRequests(approval.targetId ?? "");
    if (requests.length > 0) actions.push(toApprovedAction(requests, approval, effects));
    else if (effect.action === "recovery.apply")
      actions.push(toApprovedAction(await findUnlinkedRequests(store, effect), approval, effects));
  }
  return actions;
}

/** A request from 1.6 or earlier has no link to its approval. It is one of those with the same plan and reason. */
async function findUnlinkedRequests(store: ApprovalEntryStore, start: LinkedEntry): Promise<LinkedEntry[]> {
  return (await store.listRestoreSteps([start.targetId ?? ""])).filter(
    ({ action, outcome, reason, actorName }) =>
      action === "recovery.apply.request" &&
      outcome === "ok" &&
      reason === start.reason &&
      actorName !== start.actorName,
  );
}

function toApprovedAction(
  requests: readonly LinkedEntry[],
  approval: LinkedEntry,
  effects: readonly LinkedEntry[],
): ApprovedAction {
  // Of several possible requests, none may read as the approved one.
  const isKnown = new Set(requests.map(({ correlationId }) => correlationId)).size === 1;
  const linked = [...(isKnown ? requests : []), approval, ...effects];
  return {
    requestedBy: [...new Set(requests.map(({ actorName }) => actorName))].join(" or ") || "unknown",
    approvedBy: approval.actorName,
    targetId: effects[0]?.targetId ?? null,
    correlationIds: [...new Set(linked.map(({ correlationId }) => correlationId))],
  };
}
