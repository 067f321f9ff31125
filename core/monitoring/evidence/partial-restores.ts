import { withoutKeyNames } from "#core/platform/audit/names.ts";
import {
  formatListedWrites,
  formatSelectionNames,
  parseSelections,
  parseStoredPlanFacts,
} from "#core/restore/partial/index.ts";
import type { EvidenceReport } from "./contract.ts";
import type { ReportSpan } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

type Stored = Awaited<ReturnType<EvidenceStore["readPartialRestores"]>>;
type Listed = EvidenceReport["datacenters"][number]["partialRestores"][number];

/** Lists partial restores from the audit log, the only record of who approved them, and who undid them and why. */
export function listPartialRestores({ entries, plans, findApproval }: Stored, { from, until }: ReportSpan) {
  const plansById = new Map(plans.map((plan) => [plan.id, plan]));
  const byCorrelation = Map.groupBy(entries, ({ correlationId }) => correlationId);
  return entries
    .filter(({ outcome }) => outcome === "intent")
    .filter(({ at }) => at >= from && at < until)
    .map((intent) => {
      const { clusterId, datacenter, targetId, actorName, reason } = intent;
      const plan = plansById.get(targetId ?? "");
      const end = byCorrelation.get(intent.correlationId)?.find(({ outcome }) => outcome !== "intent");
      const approval = findApproval(intent);
      const listed: Listed = {
        id: targetId ?? "",
        at: intent.at.toISOString(),
        action: intent.action === "recovery.undo" ? "undo" : "apply",
        snapshotId: intent.snapshotId,
        selected: plan === undefined ? [] : formatSelectionNames(parseSelections(plan)),
        writes:
          plan === undefined ? null : formatListedWrites(parseSelections(plan), parseStoredPlanFacts(plan)),
        outcome: end?.outcome ?? null,
        text: end?.detail == null ? null : withoutKeyNames(end.detail),
        byName: approval?.requestedBy ?? actorName,
        approvedBy: approval?.approvedBy ?? null,
        reason: reason ?? "",
      };
      return { clusterId, datacenter, listed };
    });
}
