import type { Metadata } from "next";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { RestoreDetailView } from "../_components/detail/restore-detail.tsx";
import { preflightQuery, restoreDetailQuery } from "../queries.ts";

type Props = { params: Promise<{ id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: (await params).id };
}

export default async function RestorePage({ params }: Props) {
  const { id } = await params;
  const row = await prefetchResult(restoreDetailQuery(id));
  // The approver sees the preflight of the request.
  const preflightId = row?.state === "waiting" ? row.preflightId : null;
  return (
    <Prefetch
      queries={[restoreDetailQuery(id), ...(preflightId === null ? [] : [preflightQuery(preflightId)])]}
    >
      <RestoreDetailView id={id} />
    </Prefetch>
  );
}
