import { coversDatacenter } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { AuditCluster, AuditOutcome } from "#core/platform/audit/contract.ts";
import type { EvidenceReport } from "./contract.ts";
import { type ReportSpan, type ScopeFilter, splitIntoTimeSlices } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

type Disclosure = EvidenceReport["disclosures"][number];

function toAction(action: string, target: string): Pick<Disclosure, "action" | "route"> {
  if (action === "restore.send") return { action: "restore", route: target };
  return { action: action === "snapshot.download" ? "download" : "reveal" };
}

type AccessCounts = NonNullable<Disclosure["read"]>;
const createAccessCounts = (at: string): AccessCounts => ({
  completed: 0,
  interrupted: 0,
  firstAt: at,
  lastAt: at,
});

function countAccess(counts: AccessCounts, outcome: AuditOutcome, at: string): void {
  counts[outcome === "ok" ? "completed" : "interrupted"] += 1;
  if (at < counts.firstAt) counts.firstAt = at;
  if (at > counts.lastAt) counts.lastAt = at;
}

/** Who took secrets out of each datacenter. They are counted, because a script can download all day. */
export async function gatherDisclosures(
  store: EvidenceStore,
  span: ReportSpan,
  scope: ScopeFilter,
  clusters: readonly AuditCluster[],
): Promise<Disclosure[]> {
  const names = new Map(clusters.map(({ id, name }) => [id, name]));
  const disclosuresByKey = new Map<string, Disclosure>();
  for await (const slice of splitIntoTimeSlices(span, store.ends.entries)) {
    // The store's own filter would miss the outcomes that have no cluster.
    for (const row of await store.listDisclosures(slice, {})) {
      const [, , clusterId, datacenter, byName, action, outcome, storedAt, target, ...ids] = row;
      if (!coversDatacenter(scope, { clusterId, datacenter })) continue;
      const at = new Date(storedAt).toISOString();
      const what = toAction(action, target);
      const key = JSON.stringify([clusterId, datacenter, byName, what]);
      const disclosure: Disclosure = disclosuresByKey.getOrInsert(key, {
        byName,
        ...what,
        clusterName: clusterId === null ? null : (names.get(clusterId) ?? clusterId),
        datacenter,
        ...createAccessCounts(at),
      });
      countAccess(disclosure, outcome, at);
      if (what.action === "reveal") {
        const part = action === "secret.reveal" ? "revealed" : "read";
        disclosure[part] ??= createAccessCounts(at);
        countAccess(disclosure[part], outcome, at);
      }
      if (action === "restore.send") {
        const [targetId, requestId, correlationId] = ids;
        const approval = (await store.loadApprovals([{ targetId, requestId, correlationId }]))({
          correlationId,
        });
        if (approval !== null)
          disclosure.requestedBy = [...new Set([...(disclosure.requestedBy ?? []), approval.requestedBy])];
      }
    }
  }
  return [...disclosuresByKey.values()].sort(
    (a, b) => compareNames(a.byName, b.byName) || a.firstAt.localeCompare(b.firstAt),
  );
}
