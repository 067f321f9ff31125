"use client";
import { useInfiniteQuery } from "@tanstack/react-query";
import { useCallback, useEffect } from "react";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { KeyEntry } from "#core/inspect/contents/contract.ts";
import { toSubstringPattern } from "#core/inspect/contents/names.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { keySearchQuery } from "../queries.ts";
import { IndexingNote } from "./indexing-note.tsx";
import { KeyTree } from "./key-tree.tsx";
import css from "./keys.module.css";
import { toFlatRows } from "./tree-rows.ts";

type Props = {
  id: string;
  pattern: string;
  /** No key starts with the pattern, so it is searched inside the names. */
  isInsideNames: boolean;
  /** The number of keys in the whole snapshot. */
  keys: number | null;
  selected: string | null;
  onSelect: (entry: KeyEntry) => void;
};

const doNothing = () => undefined;

/** The results for a prefix or a pattern, as a flat list of whole keys. */
export function KeySearch({ id, pattern, isInsideNames, keys, selected, onSelect }: Props) {
  const query = useInfiniteQuery(
    keySearchQuery({ id, pattern: isInsideNames ? toSubstringPattern(pattern) : pattern }),
  );
  const { fetchNextPage, hasNextPage, isFetchingNextPage, isFetchNextPageError } = query;
  const pages = query.data?.pages ?? [];
  const entries = pages.flatMap((page) => page.rows);
  const scanned = sumField(pages, "scanned");
  const paused = pages.at(-1)?.ended === "budget" && hasNextPage;
  const loadNextPage = useCallback(() => {
    if (hasNextPage && !isFetchingNextPage && !isFetchNextPageError) void fetchNextPage();
  }, [hasNextPage, isFetchingNextPage, isFetchNextPageError, fetchNextPage]);
  // The server paused so that others can work. This requests the rest.
  useEffect(() => {
    if (paused) loadNextPage();
  }, [paused, loadNextPage]);

  if (query.isPending) {
    return (
      <div className={css.message} aria-busy="true">
        <IndexingNote />
        <SkeletonList rows={8} height={28} />
      </div>
    );
  }
  if (query.data === undefined) {
    return (
      <div className={css.message}>
        <ErrorNote title="Could not search keys." error={query.error} />
      </div>
    );
  }
  return (
    <>
      <p role="status" className={css.found}>
        {isInsideNames && entries.length > 0 && "No key starts with this text. It is in the name of "}
        {describeMatchCount(entries.length, hasNextPage)}
        {paused &&
          `, still searching: ${formatNumber(scanned)}${keys === null ? "" : ` of ${formatNumber(keys)}`} keys scanned`}
      </p>
      {entries.length > 0 ? (
        <KeyTree
          label="Matching keys"
          rows={toFlatRows(entries, !hasNextPage)}
          selected={selected}
          onSelect={({ child }) => child.entry !== null && onSelect(child.entry)}
          onOpen={doNothing}
          onMore={doNothing}
          onEnd={loadNextPage}
        />
      ) : (
        <div className={css.message}>
          {!hasNextPage && (
            <p className="t3">
              {isInsideNames ? "No key has this text in its name." : "No keys match."} The search is
              case-sensitive. <span className="mono">*</span> matches any characters,{" "}
              <span className="mono">?</span> matches one character.
            </p>
          )}
        </div>
      )}
      {query.isFetchNextPageError && (
        <div className={css.foot}>
          <ErrorNote title="Could not search the remaining keys." error={query.error}>
            <button type="button" className="link" onClick={() => void fetchNextPage()}>
              Try again
            </button>
          </ErrorNote>
        </div>
      )}
    </>
  );
}

function describeMatchCount(count: number, hasMore: boolean): string {
  return hasMore ? `${formatNumber(count)} keys so far` : formatCountWithNoun(count, "key");
}
