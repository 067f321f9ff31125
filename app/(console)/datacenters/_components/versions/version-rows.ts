import type { KeyVersion, LiveKeyComparison } from "#core/monitoring/datacenters/contract.ts";

export type VersionRow = {
  id: string;
  /** null for the first row, which says what Consul has now. */
  version: KeyVersion | null;
  label: string;
  tone: "plain" | "changed" | "deleted";
  /** Whether Consul has this version now. */
  isLive: boolean;
  /** The last version before this row that has a value. */
  earlierId: string | null;
};

const liveLooks: Record<LiveKeyComparison["state"] | "checking", Pick<VersionRow, "label" | "tone">> = {
  checking: { label: "Checking…", tone: "plain" },
  unchanged: { label: "Unchanged", tone: "plain" },
  changed: { label: "Changed", tone: "changed" },
  added: { label: "Added again", tone: "changed" },
  missing: { label: "Deleted", tone: "deleted" },
  unknown: { label: "Snapkeep can't tell", tone: "plain" },
};

/** The rows of a key's history: now, and then its versions, newest first. @param live null until it is known. */
export function toVersionRows(versions: readonly KeyVersion[], live: LiveKeyComparison | null): VersionRow[] {
  const findVersionIdWithValue = (from: number): string | null =>
    versions.slice(from).find(({ change }) => change !== "removed")?.id ?? null;
  const rows = versions.map((version, index): VersionRow => {
    const { id, change } = version;
    const added = index === versions.length - 1 ? "Added" : "Added again";
    const label = { first: "Oldest", added, changed: "", removed: "Deleted" }[change];
    const tone = change === "removed" ? "deleted" : "plain";
    return {
      id,
      version,
      label,
      tone,
      isLive: id === live?.versionId,
      earlierId: findVersionIdWithValue(index + 1),
    };
  });
  const look = liveLooks[live?.state ?? "checking"];
  return [
    { id: "now", version: null, ...look, isLive: false, earlierId: findVersionIdWithValue(0) },
    ...rows,
  ];
}
