import type { Metadata } from "next";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { RunsView } from "../_components/runs-view.tsx";
import { runsParams, toRunsInput } from "../_lib/runs-params.ts";
import { retentionsQuery, scheduleRunsQuery } from "../queries.ts";

export const metadata: Metadata = { title: "Scheduled runs" };

export default async function RunsPage(props: PageSearchProps) {
  const input = toRunsInput(await readSearchParams(runsParams, props));
  return (
    <Prefetch queries={[scheduleRunsQuery(input), retentionsQuery]}>
      <RunsView />
    </Prefetch>
  );
}
