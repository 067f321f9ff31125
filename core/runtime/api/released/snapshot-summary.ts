import { z } from "zod";
import { type SnapshotSummary, snapshotRow, snapshotSummary } from "#core/backup/snapshots/contract.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { findLastGoodSnapshot } from "#core/monitoring/datacenters/index.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { canReadExternalErrorTexts } from "#core/platform/access/contract.ts";
import type { Services } from "../../services.ts";

type Deps = Pick<Services, "losses" | "proxy" | "snapshots">;

async function readSummary(deps: Deps, reach: Reach): Promise<SnapshotSummary> {
  const summary = await deps.snapshots.readSummary(reach);
  for (const row of summary.datacenters) {
    const { clusterId, datacenter, lastGood } = row;
    if (clusterId === null || lastGood === null) continue;
    const { id } = await findLastGoodSnapshot(deps, { clusterId, datacenter }, lastGood);
    if (id !== lastGood.id) row.lastGood = snapshotRow.parse(await deps.snapshots.get(id));
  }
  return summary;
}

export const createSummaryOperations = (deps: Deps) => ({
  "snapshots.summary": defineOperation({
    api: ["GET /snapshots/summary", "Get the latest snapshot per datacenter"],
    output: snapshotSummary.extend({
      /** For administrators: a proxy that isn't configured. */
      proxyFault: z.string().nullable(),
    }),
    permission: "snapshot.read",
    sharesRun: true,
    audit: "none",
    auditAction: "snapshot.summary",
    target: () => ({ kind: "snapshot", id: null, label: "snapshots" }),
    run: async (context) => ({
      ...(await readSummary(deps, context.reach)),
      proxyFault: canReadExternalErrorTexts(context.caller) ? await deps.proxy.readProblem() : null,
    }),
  }),
});
