"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { worstStatusesQuery } from "#app/_client/shared-data/status-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";
import { troubledDatacentersListedMax } from "#core/monitoring/datacenters/names.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import css from "./shell.module.css";

type Line = { id: string; href: string; name: string; label: string };

/** The datacenters in trouble, worst first. The overview has all others. */
export function DatacentersInTrouble({ onChoose = () => undefined }: { onChoose?: () => void }) {
  const { data } = useQuery(worstStatusesQuery);
  const count = data === undefined ? 0 : data.counts.bad + data.unreached.length;
  if (data === undefined || count === 0) return null;
  return (
    <div>
      <h2 className={css.heading}>In trouble</h2>
      <ul aria-label="In trouble">
        {toTroubleLines(data)
          .slice(0, troubledDatacentersListedMax)
          .map(({ id, href, name, label }) => (
            <li key={id}>
              <Link href={href} className={css.dc} title={`${name}: ${label}`} onClick={onChoose}>
                <StateIcon state="failed" size={15} />
                <b className="trunc-start">
                  <bdi>{name}</bdi>
                </b>
                <small>{label}</small>
              </Link>
            </li>
          ))}
      </ul>
      {count > troubledDatacentersListedMax && (
        <Link
          href="/?state=trouble"
          className={css.item}
          title="All datacenters in trouble"
          onClick={onChoose}
        >
          <span>{count - troubledDatacentersListedMax} more</span>
        </Link>
      )}
    </div>
  );
}

const toTroubleLines = ({ datacenters, unreached }: FleetOverviewData): Line[] => [
  ...datacenters
    .filter(({ verdict: status }) => status.isInTrouble)
    .map((row) => ({
      id: toScopeKey(row),
      href: buildDatacenterHref(row),
      name: formatDatacenterLabel(row),
      label: row.verdict.label,
    })),
  ...unreached.map(({ clusterId, clusterName }) => ({
    id: clusterId,
    href: "/clusters",
    name: clusterName,
    label: "Never connected",
  })),
];
