import type { Metadata } from "next";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { getRuntime } from "#app/_server/runtime.ts";
import { PartialRestoreDetailView } from "../_components/partial-restore-detail.tsx";
import { findDefaultFilter } from "../_lib/item-text.ts";
import { partialRestoreItemsQuery, partialRestoreQuery } from "../queries.ts";

type Props = { params: Promise<{ id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: (await params).id };
}

export default async function PartialRestorePage({ params }: Props) {
  const { id } = await params;
  const row = await prefetchResult(partialRestoreQuery(id));
  const queries = [
    partialRestoreQuery(id),
    partialRestoreItemsQuery(id, (row && findDefaultFilter(row)) ?? ""),
  ];
  return (
    <Prefetch queries={queries}>
      <PartialRestoreDetailView id={id} demo={getRuntime().demo} />
    </Prefetch>
  );
}
