import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { textParam } from "#app/_client/url-params.ts";
import { Prefetch, prefetched } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { NewSchedule } from "../_components/new-schedule.tsx";
import { firstWithoutSchedule } from "../_lib/first-without-schedule.ts";
import { minuteOfDay } from "../_lib/minute.ts";
import { formQueries, retentionsQuery } from "../queries.ts";

export const metadata: Metadata = { title: "New schedule" };

const params = { clusterId: textParam, datacenter: textParam, whole: textParam };

export default async function NewSchedulePage(props: Search) {
  const { clusterId, datacenter, whole } = await readUrl(params, props);
  const named = clusterId === null || datacenter === null ? null : { clusterId, datacenter };
  const isWhole = named === null || whole === "1";
  const dc = named ?? firstWithoutSchedule(await prefetched(schedulesQuery));
  const table = { cron: `${minuteOfDay()} * * * *`, timeZone: "UTC" };
  const target = dc === null ? null : { clusterId: dc.clusterId, datacenter: isWhole ? null : dc.datacenter };
  return (
    <Prefetch queries={[clustersQuery, ...formQueries(target, table, await prefetched(retentionsQuery))]}>
      <NewSchedule dc={named} isWhole={isWhole} table={table} />
    </Prefetch>
  );
}
