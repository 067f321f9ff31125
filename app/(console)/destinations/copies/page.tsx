import type { Metadata } from "next";
import { copiesQuery } from "#app/_client/shared-data/copy-queries.ts";
import { listParams, toPagedListInput } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { CopiesView } from "../_components/copies-view.tsx";

export const metadata: Metadata = { title: "Copies" };

export default async function CopiesPage(props: PageSearchProps) {
  const input = toPagedListInput(await readSearchParams(listParams, props));
  return (
    <Prefetch queries={[copiesQuery(input)]}>
      <CopiesView />
    </Prefetch>
  );
}
