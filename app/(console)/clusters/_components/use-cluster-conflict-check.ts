import { useConflictCheck } from "#app/_client/use-conflict-check.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { type ClusterDraft, draftOf, type SecretDraft, toInput } from "./cluster-draft.ts";
import { fetchCluster } from "./fetch-cluster.ts";

function stateOf(secret: SecretDraft): "saved" | "new" | "none" {
  if (secret.act === "keep") return "saved";
  return secret.act === "replace" && secret.value !== "" ? "new" : "none";
}

const valuesOf = (draft: ClusterDraft) => ({
  ...draft,
  addresses: toInput(draft).addresses,
  watchedFolders: toInput(draft).watchedFolders ?? [],
  token: stateOf(draft.token),
  httpAuth: stateOf(draft.httpAuth),
  clientKeyPem: stateOf(draft.clientKeyPem),
});

/** Compares addresses and folders line by line, and secrets by whether there is one. */
export function useClusterConflictCheck(
  opened: ClusterView | null,
  draft: ClusterDraft,
  setDraft: (draft: ClusterDraft) => void,
) {
  return useConflictCheck(opened, {
    fetchCurrent: fetchCluster,
    valuesOf: (cluster) => valuesOf(draftOf(cluster)),
    typed: valuesOf(draft),
    onMerged(merged, current) {
      const secretOf = (name: "token" | "httpAuth" | "clientKeyPem"): SecretDraft =>
        merged[name] === stateOf(draft[name]) ? draft[name] : draftOf(current)[name];
      setDraft({
        ...merged,
        addresses: merged.addresses.join("\n"),
        watchedFolders: merged.watchedFolders.join("\n"),
        token: secretOf("token"),
        httpAuth: secretOf("httpAuth"),
        clientKeyPem: secretOf("clientKeyPem"),
      });
    },
  });
}
