import type { Metadata } from "next";
import { listParams, toPagedListInput } from "#app/_client/url/list-params.ts";
import { restoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { readSearchParams, type PageSearchProps } from "#app/_server/read-url.ts";
import { partialRestoreListQuery } from "#app/(console)/recoveries/index.ts";
import { RestoreList } from "./_components/list/restore-list.tsx";

export const metadata: Metadata = { title: "Restores" };

export default async function RestoresPage(props: PageSearchProps) {
  const input = toPagedListInput(await readSearchParams(listParams, props));
  return (
    <Prefetch queries={[restoresQuery(input), partialRestoreListQuery(input)]}>
      <RestoreList />
    </Prefetch>
  );
}
