"use client";

import type { UseQueryResult } from "@tanstack/react-query";
import type { ComponentProps, ReactNode } from "react";
import { ErrorPanel } from "../status/error-panel.tsx";
import { SkeletonPanels } from "../status/skeleton-rows.tsx";

type Props<Page> = {
  list: UseQueryResult<Page>;
  /** The title of the error: "Could not load drills" */
  failed: string;
  /** What still works if the list can't be loaded. */
  goesOn: string;
  /** The panels that will appear: the number of rows in each, and their height. */
  shape?: ComponentProps<typeof SkeletonPanels>["shape"];
  children: (page: Page) => ReactNode;
};

const aList = [[8, 34]] as const;

/** Shows the list, its placeholders, or the error. */
export function ListFrame<Page>({ list, failed, goesOn, shape = aList, children }: Props<Page>) {
  const page = list.data;
  return (
    <>
      {list.isError && page === undefined && (
        <ErrorPanel title={failed} error={list.error} onRetry={list.refetch}>
          {goesOn}
        </ErrorPanel>
      )}
      {page === undefined && !list.isError && <SkeletonPanels shape={shape} />}
      {page !== undefined && children(page)}
    </>
  );
}
