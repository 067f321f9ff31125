import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { formerHref, formerParams } from "#app/_client/datacenter-url.ts";
import { snapshotDetailQuery } from "#app/_client/snapshot-queries.ts";
import { Prefetch, prefetched } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { Compare } from "./_components/compare.tsx";
import { pageQueries } from "./_lib/listed.ts";
import { type CompareParams, compareParams, live } from "./_lib/params.ts";
import { comparisonQuery, othersQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Compare" };

/** A comparison. Without a snapshot, the address leads to the timeline of its datacenter. */
export default async function ComparePage(props: Search) {
  const sides = await readUrl(compareParams, props);
  if (sides.a === null && sides.b === null) redirect(formerHref(await readUrl(formerParams, props)));
  return (
    <Prefetch queries={await queriesOf(sides)}>
      <Compare />
    </Prefetch>
  );
}

/** Queries for the sides, and for the choices while a side is missing. Only the browser starts a comparison. */
async function queriesOf(params: CompareParams) {
  const { a, b, id } = params;
  const sides = [a, b].flatMap((side) => (side === null || side === live ? [] : [snapshotDetailQuery(side)]));
  const [first] = sides;
  if (first === undefined) return [];
  if (a === null || b === null) return [first, othersQuery((await prefetched(first)) ?? null)];
  if (id === null) return sides;
  const comparison = await prefetched(comparisonQuery(id));
  const shown = comparison === undefined ? [] : pageQueries(comparison, params);
  return [...sides, comparisonQuery(id), ...shown];
}
