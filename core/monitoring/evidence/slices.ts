import { setImmediate as nextTurn } from "node:timers/promises";

export type ReportSpan = { from: Date; until: Date };
export type ScopeFilter = { clusterId?: string; datacenter?: string };

/** The time of the row that follows a slice's number of rows from the start of a span. undefined: there are fewer. */
export type SliceEnd = (span: ReportSpan) => Promise<Date | undefined>;

/**
 * Divides a span into slices that have a limited number of rows in each of some tables, oldest first. Other work runs
 * between two slices, and no query for a slice takes long, whichever index on time the database chooses.
 */
export async function* splitIntoTimeSlices(
  span: ReportSpan,
  ...ends: readonly SliceEnd[]
): AsyncGenerator<ReportSpan> {
  for (let { from } = span; from < span.until;) {
    let untilMs = span.until.getTime();
    for (const findEnd of ends)
      untilMs = (await findEnd({ from, until: new Date(untilMs) }))?.getTime() ?? untilMs;
    // Rows of the same millisecond can't be divided.
    const until = new Date(Math.max(untilMs, from.getTime() + 1));
    yield { from, until };
    from = until;
    await nextTurn();
  }
}

/** Reads each slice, and joins what is kept of them. */
export async function readAllSlices<Row>(
  slices: AsyncIterable<ReportSpan>,
  read: (slice: ReportSpan) => Promise<readonly Row[]>,
): Promise<Row[]> {
  const rows: Row[] = [];
  for await (const slice of slices) for (const row of await read(slice)) rows.push(row);
  return rows;
}

/** All times that a row can have. SQLite compares times as texts, which needs years of four digits. */
export const allTime: ReportSpan = { from: new Date(0), until: new Date("9000-01-01T00:00:00Z") };

/** What is about a whole cluster, or about Snapkeep, concerns each datacenter in it. */
export const isInScope = (
  { clusterId, datacenter }: { clusterId: string | null; datacenter: string | null },
  scope: ScopeFilter,
): boolean =>
  (clusterId === null || clusterId === (scope.clusterId ?? clusterId)) &&
  (datacenter === null || datacenter === (scope.datacenter ?? datacenter));
