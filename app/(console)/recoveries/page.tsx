import type { Metadata } from "next";
import { listParams, toListInput } from "#app/_client/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { RecoveriesView } from "./_components/recoveries-view.tsx";
import { recoveryListQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Partial restores" };

export default async function RecoveriesPage(props: Search) {
  const input = toListInput(await readUrl(listParams, props));
  return (
    <Prefetch queries={[recoveryListQuery(input)]}>
      <RecoveriesView />
    </Prefetch>
  );
}
