import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { updateCluster } from "../actions.ts";
import { draftOf, toInput } from "./cluster-draft.ts";

/** Lets the objective of a cluster follow its schedules, and keeps its other settings. */
export const followSchedule = (cluster: ClusterView) =>
  updateCluster({ ...toInput(draftOf(cluster)), objectiveFollows: true, id: cluster.id });
