import type { Metadata } from "next";
import { listParams, toListInput } from "#app/_client/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { PartialRestoresView } from "./_components/partial-restores-view.tsx";
import { partialRestoreListQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Partial restores" };

export default async function PartialRestoresPage(props: Search) {
  const input = toListInput(await readUrl(listParams, props));
  return (
    <Prefetch queries={[partialRestoreListQuery(input)]}>
      <PartialRestoresView />
    </Prefetch>
  );
}
