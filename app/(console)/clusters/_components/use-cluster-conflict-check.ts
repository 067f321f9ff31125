import { useConflictCheck } from "#app/_client/use-conflict-check.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { type ClusterDraft, type SecretDraft, toClusterDraft, toInput } from "./cluster-draft.ts";
import { fetchCluster } from "./fetch-cluster.ts";

function classifySecret(secret: SecretDraft): "saved" | "new" | "none" {
  if (secret.act === "keep") return "saved";
  return secret.act === "replace" && secret.value !== "" ? "new" : "none";
}

const toComparableValues = (draft: ClusterDraft) => ({
  ...draft,
  addresses: toInput(draft).addresses,
  watchedFolders: toInput(draft).watchedFolders ?? [],
  token: classifySecret(draft.token),
  httpAuth: classifySecret(draft.httpAuth),
  clientKeyPem: classifySecret(draft.clientKeyPem),
});

/** Compares addresses and folders line by line, and secrets by whether there is one. */
export function useClusterConflictCheck(
  opened: ClusterView | null,
  draft: ClusterDraft,
  setDraft: (draft: ClusterDraft) => void,
) {
  return useConflictCheck(opened, {
    fetchCurrent: fetchCluster,
    toFormValues: (cluster) => toComparableValues(toClusterDraft(cluster)),
    typed: toComparableValues(draft),
    onMerged(merged, current) {
      const chooseSecret = (name: "token" | "httpAuth" | "clientKeyPem"): SecretDraft =>
        merged[name] === classifySecret(draft[name]) ? draft[name] : toClusterDraft(current)[name];
      setDraft({
        ...merged,
        addresses: merged.addresses.join("\n"),
        watchedFolders: merged.watchedFolders.join("\n"),
        token: chooseSecret("token"),
        httpAuth: chooseSecret("httpAuth"),
        clientKeyPem: chooseSecret("clientKeyPem"),
      });
    },
  });
}
