import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";

/** The same selections without some tokens. Their policies and roles then only come back if they are selected. */
export const withoutTokens = (
  selections: readonly PartialRestoreSelection[],
  accessorIds: readonly string[],
): PartialRestoreSelection[] =>
  selections
    .map((selection): PartialRestoreSelection | null => {
      if (accessorIds.length === 0 || !("kind" in selection) || selection.kind !== "acl-token")
        return selection;
      if ("identity" in selection) return accessorIds.includes(selection.identity) ? null : selection;
      return { ...selection, except: [...new Set([...(selection.except ?? []), ...accessorIds])] };
    })
    .filter((selection) => selection !== null);
