import type { Metadata } from "next";
import { snapshotChangeQuery, snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { buildContentsQueries, contentsParams } from "#app/(console)/_contents/index.ts";
import { drillListQuery, toSnapshotDrillsInput } from "#app/(console)/drills/index.ts";
import { SnapshotDetailView } from "../_components/detail/detail.tsx";
import { activityQuery, snapshotCopiesQuery, whyKeptQuery } from "../queries.ts";

type Props = { params: Promise<{ id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: (await params).id };
}

export default async function SnapshotPage({ params, ...props }: Props & PageSearchProps) {
  const { id } = await params;
  const queries = [
    snapshotDetailQuery(id),
    snapshotChangeQuery(id),
    whyKeptQuery(id),
    snapshotCopiesQuery(id),
    ...buildContentsQueries(id, await readSearchParams(contentsParams, props)),
    activityQuery(id),
    drillListQuery(toSnapshotDrillsInput(id)),
  ];
  return (
    <Prefetch queries={queries}>
      <SnapshotDetailView id={id} />
    </Prefetch>
  );
}
