// Reads and saves the settings of a cluster, for every page that changes one of them, such as its RPO.
export { UnmetRpoNote } from "./_components/unmet-rpo-note.tsx";
export { UnmetRpoNotes } from "./_components/unmet-rpo-notes.tsx";
export {
  type ClusterDraft,
  createEmptyClusterDraft,
  draftToClusterInput,
  type SecretDraft,
  toClusterDraft,
  toConnectionTestInput,
  toSavedClusterTestInput,
} from "./_lib/cluster-draft.ts";
export { fetchCluster } from "./_lib/fetch-cluster.ts";
export { saveRpoFollowsSchedule } from "./_lib/rpo-follows-schedule.ts";
export { describeUnmetRpo } from "./_lib/unmet-rpo.ts";
export { updateCluster } from "./actions.ts";
