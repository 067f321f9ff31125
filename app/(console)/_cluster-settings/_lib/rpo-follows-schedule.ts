import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { updateCluster } from "../actions.ts";
import { draftToClusterInput, toClusterDraft } from "./cluster-draft.ts";
import { fetchCluster } from "./fetch-cluster.ts";

/** Lets a cluster's RPO follow its schedules, and keeps its other settings. */
export const saveRpoFollowsSchedule = async (cluster: Pick<ClusterView, "id" | "name">) =>
  updateCluster({
    ...draftToClusterInput(toClusterDraft(await fetchCluster(cluster))),
    objectiveFollows: true,
    id: cluster.id,
  });
