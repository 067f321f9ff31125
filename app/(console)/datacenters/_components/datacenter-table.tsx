"use client";

import { datacenterParams, timelineHref } from "#app/_client/datacenter-url.ts";
import { useUrlState } from "#app/_client/use-url-state.ts";
import table from "#app/_ui/fact-table.module.css";
import { Link } from "#app/_ui/link.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import { Ago } from "#app/_ui/time.tsx";
import type { DatacenterRow, Fact } from "#core/datacenters/contract.ts";
import { factLabels, factNames } from "#core/protection/names.ts";
import { stateOfFact, stateOfTone } from "../_lib/tones.ts";
import css from "./overview.module.css";

/** Every datacenter with its verdict and its five facts, in the server's order: trouble first. */
export function DatacenterTable({ rows }: { rows: readonly DatacenterRow[] }) {
  // An old link to a key's history may name no datacenter. The user chooses one here.
  const [{ since, key }] = useUrlState(datacenterParams);
  return (
    <Panel>
      <table className={`${table.table} ${css.table}`} aria-label="Datacenters">
        <thead>
          <tr>
            <th>Datacenter</th>
            <th>State</th>
            <th>Latest snapshot</th>
            {factNames.map((name) => (
              <th key={name}>{factLabels[name]}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row
              key={`${row.clusterId}/${row.datacenter}`}
              row={row}
              href={timelineHref(row, { since, key })}
            />
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

function Row({
  row: { datacenter, clusterName, verdict, health, lastGood, facts },
  href,
}: {
  row: DatacenterRow;
  href: string;
}) {
  return (
    <tr>
      <th scope="row">
        <Link href={href} className={css.name}>
          <b className="link">{datacenter}</b> <small>{clusterName}</small>
        </Link>
      </th>
      <td className={table.whole}>
        <StateText state={stateOfTone[verdict.tone]} word={verdict.label} />
        {health.state === "ok" && health.leader !== null && <small>Leader {health.leader}</small>}
      </td>
      <td data-label="Latest snapshot">
        {lastGood === null ? "None" : <Ago at={lastGood.takenAt} suffix=" ago" />}
      </td>
      {facts.map((fact) => (
        <td key={fact.name} data-label={factLabels[fact.name]} title={fact.title}>
          <StateText state={stateOfFact[fact.state]} word={factWords[fact.state]} />
        </td>
      ))}
    </tr>
  );
}

const factWords: Record<Fact["state"], string> = { ok: "Yes", gap: "No", not_needed: "Not needed" };
