import type { Metadata } from "next";
import { listParams, toListInput } from "#app/_client/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { DrillsView } from "./_components/drills-view.tsx";
import { drillListQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Drills" };

export default async function DrillsPage(props: Search) {
  const input = toListInput(await readUrl(listParams, props));
  return (
    <Prefetch queries={[drillListQuery(input)]}>
      <DrillsView />
    </Prefetch>
  );
}
