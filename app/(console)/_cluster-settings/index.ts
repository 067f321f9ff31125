// Reads and saves the settings of a cluster, for every page that changes one of them, such as its RPO.
export { ObjectiveNote } from "./_components/objective-note.tsx";
export { ObjectiveNotes } from "./_components/objective-notes.tsx";
export {
  type ClusterDraft,
  newDraft,
  type SecretDraft,
  toClusterDraft,
  toInput,
  toSavedClusterTestInput,
  toTestInput,
} from "./_lib/cluster-draft.ts";
export { fetchCluster } from "./_lib/fetch-cluster.ts";
export { followSchedule } from "./_lib/follow-schedule.ts";
export { describeUnmetRpo } from "./_lib/unmet-objective.ts";
export { updateCluster } from "./actions.ts";
