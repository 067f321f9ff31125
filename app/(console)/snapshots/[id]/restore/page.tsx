import type { Metadata } from "next";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { RestoreOptionsView } from "../../_components/restore-options-view.tsx";

export const metadata: Metadata = { title: "Restore from a snapshot" };

export default async function RestoreWaysPage({ params }: { params: Promise<{ id: string }> }) {
  const { id } = await params;
  return (
    <Prefetch queries={[snapshotDetailQuery(id)]}>
      <RestoreOptionsView id={id} />
    </Prefetch>
  );
}
