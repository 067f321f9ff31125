import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { buildTimelineHref, type DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { DatacenterLabel } from "#app/_ui/clusters/datacenter-label.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { Ago, useTextUpdatedEverySecond } from "#app/_ui/text/time.tsx";
import { formatElapsedTime } from "#core/kernel/text/time-text.ts";
import type { FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { statusTones } from "#core/monitoring/datacenters/names.ts";
import { type SafeguardName, safeguardLabels, safeguardNames } from "#core/monitoring/protection/names.ts";
import { stateNameByStatusTone } from "../../_lib/tones.ts";
import { isLossKind } from "./alert-lines.ts";
import { findSafeguard } from "./filters.ts";
import css from "./fleet-table.module.css";

type Fact = FleetRow["facts"][number];

/** Missing safeguards come first. */
const safeguardOrder: Record<Fact["state"], number> = { gap: 0, not_needed: 1, ok: 2 };

/** @param afterHead renders the number of datacenters that lack a safeguard, in its heading */
export const buildFleetColumns = (
  url: Partial<DatacenterUrl>,
  afterHead: (name: SafeguardName) => ReactNode,
): TableColumn<FleetRow>[] => [
  {
    head: "Datacenter",
    rowHead: true,
    sortBy: formatDatacenterLabel,
    cell: (row) => (
      <Link className="med" href={buildTimelineHref(row, url)} data-opens>
        <DatacenterLabel dc={row} className={css.name ?? ""} />
      </Link>
    ),
  },
  {
    head: "State",
    phone: "side",
    sortFirst: "descending",
    // Within a tone, the rows keep the server's order.
    sortBy: ({ verdict: status }) => statusTones.indexOf(status.tone),
    cell: ({ verdict: { kind, tone, label, headline } }) => (
      <span className={css.state} data-tone={tone} title={headline}>
        <StateIcon state={stateNameByStatusTone[tone]} />
        {/* The line below the row says what is missing. */}
        <span className="trunc">{isLossKind(kind) ? "Data missing" : label}</span>
      </span>
    ),
  },
  {
    head: "Latest snapshot",
    numeric: true,
    className: "t2",
    columnClass: css.age,
    sortFirst: "descending",
    // Sorts by age. A datacenter without a good snapshot counts as the oldest.
    sortBy: ({ lastGoodAt }) => (lastGoodAt === null ? 0 : -Date.parse(lastGoodAt)),
    cell: ({ lastGoodAt }) => (lastGoodAt === null ? "None" : <Age at={lastGoodAt} />),
  },
  ...safeguardNames.map(
    (name): TableColumn<FleetRow> => ({
      id: name,
      // A real restore counts as a test, too.
      head: name === "drill" ? "Restore proven" : safeguardLabels[name],
      afterHead: afterHead(name),
      className: css.factCell,
      sortBy: (row) => {
        const fact = findSafeguard(row, name);
        if (fact === undefined) return null;
        return `${safeguardOrder[fact.state]} ${fact.short === "" ? `~${fact.at}` : fact.short}`;
      },
      cell: (row) => {
        const fact = findSafeguard(row, name);
        return fact === undefined ? null : <SafeguardCell fact={fact} />;
      },
    }),
  ),
];

/** Without seconds beside minutes, which would make hundreds of rows render every second. */
function Age({ at }: { at: string }) {
  const text = useTextUpdatedEverySecond((now) => formatElapsedTime(now - Date.parse(at)));
  return <time dateTime={at}>{text}</time>;
}

/** Its icon is drawn by CSS, because a fleet has thousands of these cells. */
function SafeguardCell({ fact: { state, title, short, at } }: { fact: Fact }) {
  return (
    <span className={css.fact} data-state={state} title={title}>
      {state === "gap" && <span className="sr-only">Needs attention: </span>}
      {state === "not_needed" ? "Not needed" : short === "" ? <Ago at={at} suffix=" ago" /> : short}
    </span>
  );
}
