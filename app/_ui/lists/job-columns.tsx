import { DatacenterLabel } from "../clusters/datacenter-label.tsx";
import { Link } from "../controls/link.tsx";
import { StateText } from "../status/state-text.tsx";
import type { BadgeSpec } from "../status/states.ts";
import type { TableColumn } from "../table/column.ts";
import { Ago, Time, useTimeFormatters } from "../text/time.tsx";

export function createStateColumn<Row>(toBadge: (row: Row) => BadgeSpec): TableColumn<Row> {
  return {
    head: "State",
    phone: "value",
    cell: (row) => <StateText state={toBadge(row).name} word={toBadge(row).word} />,
  };
}

/** The time by which the list is sorted, as the link to the row's page. `name` is "drill of snapshot s-7f3k2m9q". */
export function createStartTimeColumn<Row>(
  head: string,
  toLink: (row: Row) => { at: string; href: string; name: string },
): TableColumn<Row> {
  return {
    head,
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: (row) => <Start {...toLink(row)} />,
  };
}

function Start({ at, href, name }: { at: string; href: string; name: string }) {
  const times = useTimeFormatters();
  return (
    <>
      <Link href={href} prefetch={false} aria-label={`Open ${name} ${times.exact(at)}`} data-opens>
        <Time at={at} />
      </Link>
      {"\u2002"}
      <Ago at={at} className="t3 nowrap" />
    </>
  );
}

export const datacenterColumn: TableColumn<{
  clusterId?: string | null;
  clusterName: string;
  datacenter: string | null;
}> = {
  head: "Datacenter",
  phone: "title",
  cell: ({ clusterId = null, clusterName, datacenter }) =>
    datacenter === null ? (
      <span className="t3">unknown</span>
    ) : (
      <DatacenterLabel dc={{ clusterId, clusterName, datacenter }} />
    ),
};
