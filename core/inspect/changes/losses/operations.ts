import { operation } from "#core/engine/db/index.ts";
import { touches } from "#core/platform/access/contract.ts";
import { lossesAnswer, lossesInput, removalsInput, removalsPage } from "../contract.ts";
import type { LossReports } from "./reports.ts";
import { withOnlyMissing } from "./views.ts";

export function createLossOperations({ losses }: { losses: Pick<LossReports, "all" | "removals"> }) {
  return {
    "losses.list": operation({
      api: ["GET /losses", "List what is missing in each datacenter now"],
      input: lossesInput,
      output: lossesAnswer,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "loss.list",
      target: () => ({ kind: "loss", id: null, label: "losses" }),
      run: async ({ reach }, { clusterId, datacenter }) => ({
        datacenters: (await losses.all())
          .filter(
            (one) =>
              one.clusterId === (clusterId ?? one.clusterId) &&
              one.datacenter === (datacenter ?? one.datacenter) &&
              touches(reach, one),
          )
          .map((one) => ({ ...one, losses: one.losses.map(withOnlyMissing) })),
      }),
    }),
    "removals.list": operation({
      api: ["GET /removals", "List the losses of a large part of a datacenter's records"],
      input: removalsInput,
      output: removalsPage,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "removal.list",
      target: () => ({ kind: "removal", id: null, label: "removals" }),
      run: (context, input) => losses.removals(input, context.reach),
    }),
  };
}
