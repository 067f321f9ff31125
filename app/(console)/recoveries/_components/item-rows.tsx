"use client";

import { Button } from "@mantine/core";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { LongList } from "#app/_ui/restores/long-list.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { PartialRestoreItem } from "#core/restore/partial/contract.ts";
import { partialRestoreItemsQuery } from "../queries.ts";
import classes from "./partial-restores.module.css";

type ItemsProps = {
  id: string;
  /** A list with commas of actions and results. */
  show: string | null;
  label?: string;
  hasItems: boolean;
  toRow: (item: PartialRestoreItem) => ReactNode;
};

export function PlanItemRows({
  id,
  show,
  label = "Planned changes",
  hasItems,
  toRow: renderItemRow,
}: ItemsProps) {
  const query = useInfiniteQuery({
    ...partialRestoreItemsQuery(id, show ?? ""),
    // A page that was opened during the planning came with an empty list.
    refetchOnMount: ({ state }) => (hasItems && state.data?.pages[0]?.rows.length === 0 ? "always" : true),
  });
  const rows = (query.data?.pages ?? []).flatMap((page) => page.rows);
  const isMissing = query.data === undefined || (hasItems && rows.length === 0);
  if (query.isPending || (isMissing && query.isFetching)) return <SkeletonList rows={8} />;
  if (isMissing && query.isError) {
    return (
      <div className={classes.message}>
        <ErrorNote title="Could not load the plan." error={query.error}>
          <Button size="xs" onClick={() => void query.refetch()}>
            Try again
          </Button>
        </ErrorNote>
      </div>
    );
  }
  if (rows.length === 0) {
    return (
      <p className={`t3 ${classes.message}`}>
        {show === null ? "The plan is empty." : "Nothing matches this filter."}
      </p>
    );
  }
  return (
    <>
      <LongList label={label}>{rows.map(renderItemRow)}</LongList>
      {query.hasNextPage && (
        <div className={classes.more}>
          {query.isFetchNextPageError && <ErrorNote title="Could not load more." error={query.error} />}
          <Button size="xs" loading={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            Show more
          </Button>
        </div>
      )}
    </>
  );
}
