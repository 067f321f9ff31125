import { z } from "zod";
import { chartsInput, datacenterName, datacenterSummary } from "#core/backup/snapshots/contract.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import type { Services } from "../../services.ts";

const snapshotCharts = z.object({
  /** All datacenters with a snapshot, without the filter. */
  datacenters: z.array(datacenterName),
  /** How many of them match the filter. Without `from`, it starts 14 days ago. */
  matching: z.number(),
  /** The first three of those. */
  charted: z.array(datacenterName.extend(datacenterSummary.pick({ days: true, sizes: true }).shape)),
});

export const createChartsOperations = ({ snapshots }: Pick<Services, "snapshots">) => ({
  "snapshots.charts": defineOperation({
    api: ["GET /snapshots/charts", "Get the sizes and results of 30 days for up to three datacenters"],
    input: chartsInput,
    output: snapshotCharts,
    permission: "snapshot.read",
    sharesRun: true,
    audit: "none",
    auditAction: "snapshot.summary",
    target: () => ({ kind: "snapshot", id: null, label: "snapshots" }),
    run: ({ reach }, input) => snapshots.readCharts(reach, input),
  }),
});
