import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { updateCluster } from "../actions.ts";
import { toClusterDraft, toInput } from "./cluster-draft.ts";
import { fetchCluster } from "./fetch-cluster.ts";

/** Lets a cluster's RPO follow its schedules, and keeps its other settings. */
export const followSchedule = async (cluster: Pick<ClusterView, "id" | "name">) =>
  updateCluster({
    ...toInput(toClusterDraft(await fetchCluster(cluster))),
    objectiveFollows: true,
    id: cluster.id,
  });
