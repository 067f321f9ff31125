import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { textParam } from "#app/_client/url-params.ts";
import { Prefetch, prefetched } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { RetentionForm } from "../_components/retention-form.tsx";
import { rulesAt, timetableAt, toDraft } from "../_lib/retention-draft.ts";
import { keepsQuery, retentionsQuery } from "../queries.ts";

export const metadata: Metadata = { title: "Retention" };

export default async function RetentionPage(props: Search) {
  const { clusterId, datacenter } = await readUrl({ clusterId: textParam, datacenter: textParam }, props);
  const list = await prefetched(schedulesQuery);
  const asked = clusterId === null || datacenter === null ? list?.places[0] : { clusterId, datacenter };
  const dc = asked === undefined ? null : { clusterId: asked.clusterId, datacenter: asked.datacenter };
  const rules = rulesAt(await prefetched(retentionsQuery), dc);
  // Opens the rules that apply there.
  const isWhole = rules?.datacenter === null;
  const target = dc === null ? null : { ...dc, datacenter: isWhole ? null : dc.datacenter };
  const preview =
    target !== null && rules?.enabled
      ? [keepsQuery({ target, draft: toDraft(rules), table: timetableAt(list, target, rules.timeZone) })]
      : [];
  return (
    <Prefetch queries={[clustersQuery, schedulesQuery, retentionsQuery, ...preview]}>
      <RetentionForm dc={dc} isWhole={isWhole} />
    </Prefetch>
  );
}
