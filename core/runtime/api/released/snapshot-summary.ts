import { z } from "zod";
import { snapshotSummary } from "#core/backup/snapshots/contract.ts";
import { operation } from "#core/engine/db/index.ts";
import { readsForeignWords } from "#core/platform/access/contract.ts";
import type { Services } from "../../services.ts";

export const createSummaryOperations = ({ snapshots, proxy }: Pick<Services, "proxy" | "snapshots">) => ({
  "snapshots.summary": operation({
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
      ...(await snapshots.summary(context.reach)),
      proxyFault: readsForeignWords(context.caller) ? await proxy.fault() : null,
    }),
  }),
});
