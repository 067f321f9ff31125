import { operation } from "#core/engine/db/index.ts";
import { touches } from "#core/platform/access/contract.ts";
import { lossesAnswer, lossesInput, removalsInput, removalsPage } from "../contract.ts";
import type { LossReports } from "./reports.ts";
import { withOnlyMissing } from "./views.ts";

export function createLossOperations({
  losses,
}: {
  losses: Pick<LossReports, "all" | "openRemovals" | "removals">;
}) {
  return {
    "losses.list": operation({
      api: ["GET /losses", "List what is missing in each datacenter now"],
      input: lossesInput,
      output: lossesAnswer,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "loss.list",
      target: () => ({ kind: "loss", id: null, label: "losses" }),
      async run({ reach }, { clusterId, datacenter }) {
        const wanted = (await losses.all()).filter(
          (one) =>
            one.clusterId === (clusterId ?? one.clusterId) &&
            one.datacenter === (datacenter ?? one.datacenter) &&
            touches(reach, one),
        );
        const removals = await losses.openRemovals({ clusterId, datacenter, reach });
        return {
          datacenters: wanted.map(({ large, ...state }) => ({
            ...state,
            losses: state.losses.map(withOnlyMissing),
            removal: removals.find(({ id }) => id === large?.id) ?? null,
          })),
        };
      },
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
