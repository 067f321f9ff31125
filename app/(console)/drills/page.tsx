import type { Metadata } from "next";
import { listParams, toPagedListInput } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { DrillsView } from "./_components/drills-view.tsx";
import { drillListQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Drills" };

export default async function DrillsPage(props: PageSearchProps) {
  const input = toPagedListInput(await readSearchParams(listParams, props));
  return (
    <Prefetch queries={[drillListQuery(input)]}>
      <DrillsView />
    </Prefetch>
  );
}
