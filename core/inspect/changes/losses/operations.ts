import { defineOperation } from "#core/engine/db/index.ts";
import { isPartlyInReach } from "#core/platform/access/contract.ts";
import { lossesAnswer, lossesInput } from "../contract.ts";
import type { LossReports } from "./reports.ts";

export function createLossOperations({ losses }: { losses: Pick<LossReports, "listStates"> }) {
  return {
    "losses.list": defineOperation({
      api: ["GET /losses", "List what is missing in each datacenter now"],
      input: lossesInput,
      output: lossesAnswer,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "loss.list",
      target: () => ({ kind: "loss", id: null, label: "losses" }),
      async run({ reach }, { clusterId, datacenter }) {
        const datacenters = (await losses.listStates()).filter(
          (loss) =>
            loss.clusterId === (clusterId ?? loss.clusterId) &&
            loss.datacenter === (datacenter ?? loss.datacenter) &&
            isPartlyInReach(reach, loss),
        );
        return { datacenters };
      },
    }),
  };
}
