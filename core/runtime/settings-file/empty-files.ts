import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { fileFieldsOf, type Settings, type SettingsFile } from "./form.ts";

type ClusterEntry = Settings["clusters"][number];

/**
 * Leaves out the fields whose files are empty, so that the cluster keeps its saved credentials. Vault's agent may not
 * have written the files yet. With a new address, the fields stay empty: a saved token never goes to another address.
 */
export function withoutEmptyFiles(
  cluster: ClusterEntry,
  { settings, fileFields }: SettingsFile,
  saved: readonly Pick<ClusterView, "name" | "addresses">[],
): ClusterEntry {
  const known = saved.find(({ name }) => name === cluster.name)?.addresses ?? [];
  if (!cluster.addresses.every((address) => known.includes(address))) return cluster;
  const empty = fileFieldsOf(fileFields, "clusters", settings.clusters.indexOf(cluster)).filter(
    ({ isEmpty }) => isEmpty,
  );
  return { ...cluster, ...Object.fromEntries(empty.map(({ field }) => [field, undefined])) };
}
