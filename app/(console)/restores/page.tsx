import type { Metadata } from "next";
import { restoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { listParams, toPagedListInput } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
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
