import type { Metadata } from "next";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { getRuntime } from "#app/_server/runtime.ts";
import { approvalsQuery } from "../../schedules/index.ts";
import { PartialRestoreDetail } from "../_components/partial-restore-detail.tsx";
import { partialRestoreItemsQuery, partialRestoreQuery } from "../queries.ts";

type Props = { params: Promise<{ id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: (await params).id };
}

export default async function PartialRestorePage({ params }: Props) {
  const { id } = await params;
  return (
    <Prefetch queries={[partialRestoreQuery(id), partialRestoreItemsQuery(id, ""), approvalsQuery]}>
      <PartialRestoreDetail id={id} demo={getRuntime().demo} />
    </Prefetch>
  );
}
