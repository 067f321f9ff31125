import {
  createEnumListParam,
  createEnumParam,
  fieldParam,
  offParam,
  textParam,
} from "#app/_client/url/url-params.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";

/** null removes a parameter from the URL. */
export type UpdateCompareParams = (
  next: { [Name in keyof CompareParams]?: CompareParams[Name] | null },
  how?: "push" | "replace",
) => void;

/** The live cluster as a side. */
export const liveSideParam = "live";

export const listedChanges = ["removed", "changed", "added"] as const;
export type ListedChange = (typeof listedChanges)[number];

/** The comparison and the visible part of it in the URL, so that every difference has a link. */
export const compareParams = {
  a: textParam,
  b: textParam,
  /** The live side, if it isn't the datacenter of A. */
  cluster: textParam,
  datacenter: textParam,
  /** The target of the restore, if the user has chosen one. */
  targetCluster: textParam,
  targetDatacenter: textParam,
  /** The ID of the comparison, only for a live side, because repeating it would show another state. */
  id: textParam,
  /** Only lists this record type. */
  kind: textParam,
  pattern: fieldParam,
  changes: createEnumListParam(listedChanges),
  churn: offParam,
  /** The selected difference: a key's ID, or another record's identity. */
  key: textParam,
  /** The record type of the selected difference, if it is neither a key nor `kind`. */
  keyKind: textParam,
  /** Whether two snapshots are listed for a restore. A comparison with the live data always is. */
  restore: offParam,
  /** The change that the user came from, as in `DifferenceFocus`. */
  changedIn: textParam,
  /** Lists the writes that the datacenter has lost by going back in time, or the change `changedIn` for an undo. */
  view: createEnumParam(["lost", "undo"]),
};

export type CompareParams = {
  a: string | null;
  b: string | null;
  cluster: string | null;
  datacenter: string | null;
  targetCluster: string | null;
  targetDatacenter: string | null;
  id: string | null;
  kind: string | null;
  pattern: string;
  changes: ListedChange[] | null;
  churn: boolean;
  key: string | null;
  keyKind: string | null;
  restore: boolean;
  changedIn: string | null;
  view: "lost" | "undo" | null;
};

/** The parameters for a new pair of sides, without anything selected in the old comparison. */
export function createCompareParams(
  a: string | null,
  b: string | null,
): Omit<CompareParams, "cluster" | "datacenter" | "targetCluster" | "targetDatacenter"> {
  return {
    a,
    b,
    id: null,
    kind: null,
    pattern: "",
    changes: null,
    churn: false,
    key: null,
    keyKind: null,
    restore: false,
    changedIn: null,
    view: null,
  };
}

export function toDifferenceFocus({ changedIn, view }: CompareParams): DifferenceFocus {
  if (view === "lost") return { view };
  return changedIn ? { changedIn, ...(view && { view }) } : {};
}
