"use client";

import { useQuery, useQueryClient } from "@tanstack/react-query";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type {
  DifferenceFocus,
  DifferenceList,
  DifferenceOutline,
  OutlineInput,
} from "#core/restore/differences/contract.ts";
import { type CompareParams, toDifferenceFocus } from "../_lib/params.ts";
import { shouldOfferRestore, toOutlineInput } from "../_lib/result-queries.ts";
import { comparisonQuery, outlineQuery, restorableDifferencesQuery } from "../queries.ts";

export type LoadedDifferences = {
  comparison: Comparison;
  /** Changes with the comparison, the focus and the purpose of the list, but not with its filter. */
  listId: string;
  input: OutlineInput;
  focus: DifferenceFocus;
  isForRestore: boolean;
  /** For a restore, it is undefined until `list` has arrived, too. */
  outline: DifferenceOutline | undefined;
  /** The outline is still that of the previous filter. */
  isOutdated: boolean;
  list: DifferenceList | undefined;
  error: Error | null;
  retry: () => void;
};

/** Loads the differences that the page shows. null until the comparison is ready. */
export function useDifferences(
  comparison: Comparison | undefined,
  params: CompareParams,
): LoadedDifferences | null {
  const client = useQueryClient();
  const isReady = comparison?.state === "ready";
  const input = isReady ? toOutlineInput(comparison, params) : { id: "" };
  const restores = isReady && shouldOfferRestore(comparison, params);
  const focus = restores ? toDifferenceFocus(params) : {};
  const listId = JSON.stringify([input.id, restores, focus]);
  const outline = useQuery({
    ...outlineQuery(input),
    enabled: isReady,
    meta: { listId },
    // The folders of another list have the same IDs, but stand for other keys.
    placeholderData: (previous, query) => (query?.meta?.listId === listId ? previous : undefined),
  });
  const list = useQuery({ ...restorableDifferencesQuery(input.id, focus), enabled: restores });
  if (!isReady) return null;
  return {
    comparison,
    listId,
    input,
    focus,
    isForRestore: restores,
    outline: restores && list.data === undefined ? undefined : outline.data,
    isOutdated: outline.isPlaceholderData,
    list: restores ? list.data : undefined,
    error: outline.error ?? (restores ? list.error : null),
    retry() {
      void outline.refetch();
      if (restores) void list.refetch();
      // If the server no longer has the comparison, this request starts it again.
      void client.invalidateQueries({ queryKey: comparisonQuery(comparison.id).queryKey });
    },
  };
}
