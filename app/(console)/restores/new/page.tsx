import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { snapshotDetailQuery } from "#app/_client/snapshot-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { drillListQuery } from "#app/(console)/drills/index.ts";
import { NewRestore } from "../_components/new-restore.tsx";
import { newRestoreParams } from "../_lib/url.ts";
import { preflightQuery } from "../queries.ts";

export const metadata: Metadata = { title: "New restore" };

export default async function NewRestorePage(props: Search) {
  const { snapshot, preflight } = await readUrl(newRestoreParams, props);
  // A restore starts on the page of its datacenter, where the snapshot is picked.
  if (snapshot === null && preflight === null) redirect("/");
  const queries = [
    ...(snapshot === null
      ? []
      : [snapshotDetailQuery(snapshot), drillListQuery({ snapshotId: snapshot, limit: 1 })]),
    ...(preflight === null ? [] : [preflightQuery(preflight)]),
  ];
  return (
    <Prefetch queries={queries}>
      <NewRestore />
    </Prefetch>
  );
}
