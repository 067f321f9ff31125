import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { updateCluster } from "../actions.ts";

export const saveRpoFollowsSchedule = ({ id }: Pick<ClusterView, "id">) =>
  updateCluster({ id, objectiveFollows: true });
