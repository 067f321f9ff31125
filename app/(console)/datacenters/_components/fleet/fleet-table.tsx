"use client";

import { IconAlertTriangle } from "@tabler/icons-react";
import { useMemo } from "react";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { FilterChip, ToggleChip } from "#app/_ui/controls/chip.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { AlertGroup, FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { type SafeguardName, safeguardLabels, safeguardNames } from "#core/monitoring/protection/names.ts";
import { AlertLine, DatacenterStatusLine } from "./alert-line.tsx";
import { groupLinesByDatacenter, needsStatusLine } from "./alert-lines.ts";
import { buildFleetColumns } from "./columns.tsx";
import {
  type FleetStatusFilter,
  fleetParams,
  fleetStatusFilters,
  isSafeguardMissing,
  matchesStatusFilter,
} from "./filters.ts";
import css from "./fleet-table.module.css";
import { KeyNote } from "./key-note.tsx";

const filter = {
  label: "Filter by name",
  text: ({ clusterName, datacenter }: FleetRow) => `${clusterName}/${datacenter}`,
};

/** Every datacenter with its status, its safeguards and its alerts. The filters and the order are in the address. */
export function FleetTable({
  rows: allRows,
  groups,
}: {
  rows: readonly FleetRow[];
  groups: readonly AlertGroup[];
}) {
  const [{ state, cluster, gap, key, since }, change] = useUrlState(fleetParams);
  const inCluster = useMemo(
    () => allRows.filter(({ clusterId }) => cluster === null || clusterId === cluster),
    [allRows, cluster],
  );
  const rows = useMemo(
    () =>
      inCluster.filter(
        (row) =>
          (state === null || matchesStatusFilter(row, state)) &&
          (gap === null || isSafeguardMissing(row, gap)),
      ),
    [inCluster, state, gap],
  );
  // As a text, so that new data with the same counts keeps the columns, and only changed rows render again.
  const gapCounts = safeguardNames
    .map((name) => inCluster.filter((row) => isSafeguardMissing(row, name)).length)
    .join();
  const columns = useMemo(
    () =>
      buildFleetColumns({ key, since }, (name) => (
        <GapCount
          name={name}
          count={Number(gapCounts.split(",")[safeguardNames.indexOf(name)])}
          isOn={gap === name}
          onClick={() => change({ gap: gap === name ? null : name, state: null }, "push")}
        />
      )),
    [key, since, gap, gapCounts, change],
  );
  const alertsBelow = useMemo(() => {
    const lines = groupLinesByDatacenter(groups);
    return (row: FleetRow) => {
      const rowLines = lines.get(toScopeKey(row)) ?? [];
      const items = rowLines.map((line) => <AlertLine key={line.id} line={line} />);
      if (needsStatusLine(row.verdict, rowLines))
        items.unshift(<DatacenterStatusLine key="verdict" row={row} />);
      return items.length === 0 ? null : <ul className={css.alerts}>{items}</ul>;
    };
  }, [groups]);
  const clusters = [...new Map(allRows.map((row) => [row.clusterId, row.clusterName]))]
    .map(([value, label]) => ({ value, label }))
    .sort((a, b) => compareNames(a.label, b.label));
  const toolbar = (
    <>
      <Standings
        rows={inCluster}
        value={state}
        onChange={(next) => change({ state: next, gap: null }, "push")}
      />
      {(clusters.length > 1 || cluster !== null) && (
        <FilterChip
          label="Cluster"
          anyText={`all ${clusters.length}`}
          value={cluster}
          options={clusters}
          onChange={(next) => change({ cluster: next }, "push")}
        />
      )}
      {gap !== null && (
        <ToggleChip
          label={`Needs attention: ${safeguardLabels[gap]}`}
          on
          onChange={() => change({ gap: null }, "push")}
        />
      )}
    </>
  );
  return (
    <>
      <KeyNote name={key} />
      <Panel>
        <SortableTable
          label="Datacenters"
          density="compact"
          className={css.table}
          defaultSort="-state"
          rowKey={toScopeKey}
          empty={<p className={css.empty}>No datacenter matches these filters.</p>}
          rows={rows}
          columns={columns}
          below={alertsBelow}
          filter={filter}
          toolbar={toolbar}
        />
      </Panel>
    </>
  );
}

type StandingsProps = {
  rows: readonly FleetRow[];
  value: FleetStatusFilter | null;
  onChange: (value: FleetStatusFilter | null) => void;
};

function Standings({ rows, value, onChange }: StandingsProps) {
  const counted = fleetStatusFilters
    .map(({ name, label }) => ({
      name,
      label,
      count: rows.filter((row) => matchesStatusFilter(row, name)).length,
    }))
    .filter(({ name, count }) => name !== "unchecked" || count > 0 || name === value);
  return (
    <fieldset className={css.standings} aria-label="State">
      {[{ name: null, label: "All", count: rows.length }, ...counted].map(({ name, label, count }) => (
        <button key={label} type="button" aria-pressed={name === value} onClick={() => onChange(name)}>
          {label} <span>{formatNumber(count)}</span>
        </button>
      ))}
    </fieldset>
  );
}

type GapProps = { name: SafeguardName; count: number; isOn: boolean; onClick: () => void };

function GapCount({ name, count, isOn, onClick }: GapProps) {
  if (count === 0) return null;
  const label = `${formatNumber(count)} ${count === 1 ? "needs" : "need"} attention: ${safeguardLabels[name]}`;
  return (
    <button
      type="button"
      className={css.gaps}
      aria-label={label}
      title="Show the datacenters where this needs attention"
      aria-pressed={isOn}
      onClick={onClick}
    >
      <IconAlertTriangle size={11} aria-hidden />
      {formatNumber(count)}
    </button>
  );
}
