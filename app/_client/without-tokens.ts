import type { Selection } from "#core/restore/partial/contract.ts";

/** The same selections without some tokens. Their policies and roles then only come back if they are selected. */
export const withoutTokens = (
  selections: readonly Selection[],
  accessorIds: readonly string[],
): Selection[] =>
  selections.flatMap((selection): Selection[] => {
    if (accessorIds.length === 0 || !("kind" in selection) || selection.kind !== "acl-token")
      return [selection];
    if ("identity" in selection) return accessorIds.includes(selection.identity) ? [] : [selection];
    return [{ ...selection, except: [...new Set([...(selection.except ?? []), ...accessorIds])] }];
  });
