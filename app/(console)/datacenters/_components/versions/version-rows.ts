import type { KeyVersion } from "#core/monitoring/datacenters/contract.ts";

export type VersionRow = {
  id: string;
  /** null for the row that says that the key is missing now. */
  version: KeyVersion | null;
  label: "Deleted" | "Added" | "Added again" | "Oldest" | "";
  /** The last version before this row that has a value. */
  earlierId: string | null;
};

/** The rows of a key's history, newest first. @param existsNow null: unknown */
export function toVersionRows(versions: readonly KeyVersion[], existsNow: boolean | null): VersionRow[] {
  const firstWithValue = (from: number): string | null =>
    versions.slice(from).find(({ change }) => change !== "removed")?.id ?? null;
  const rows = versions.map((version, at): VersionRow => {
    const added = at === versions.length - 1 ? "Added" : "Added again";
    const labels = { first: "Oldest", added, changed: "", removed: "Deleted" } as const;
    return { id: version.id, version, label: labels[version.change], earlierId: firstWithValue(at + 1) };
  });
  if (existsNow !== false) return rows;
  return [{ id: "now", version: null, label: "Deleted", earlierId: firstWithValue(0) }, ...rows];
}
