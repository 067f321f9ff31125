"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { type ChipOption, FilterChip, ToggleChip } from "#app/_ui/controls/chip.tsx";
import bar from "#app/_ui/controls/filter-bar.module.css";
import { RangeChip } from "#app/_ui/controls/range-chip.tsx";
import { SearchField } from "#app/_ui/controls/search-field.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { states } from "#app/_ui/status/states.ts";
import { formatActor } from "#app/_ui/text/actor-name.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { AuditPage } from "#core/platform/audit/contract.ts";
import { restoreActions, secretActions } from "#core/platform/audit/names.ts";
import { emptyAuditFilters, filterOutcomes } from "../_lib/filters.ts";
import { parseAuditTimeRange, timePresets } from "../_lib/time-range.ts";
import { auditFacetsQuery } from "../queries.ts";
import css from "./filters.module.css";
import { MoreFilters } from "./more-filters.tsx";
import type { AuditUrl } from "./use-audit-url.ts";

const outcomeOptions = filterOutcomes.map((outcome) => ({
  value: outcome,
  label: states[outcome].word,
  icon: <StateIcon state={outcome} size={14} />,
}));

/** The filters of the log, all of which are in the URL. */
export function AuditFilterBar({ url, page }: { url: AuditUrl; page: AuditPage | undefined }) {
  const { filters, change, filtered } = url;
  const { clusters, actors, actions } = useFilterOptions(page);
  const creator = useQuery(auditFacetsQuery).data?.tokenCreators.find((name) => name === filters.actor);
  return (
    <search className={`${bar.bar} ${css.bar}`} aria-label="Filter entries">
      <SearchField
        label="Search by target, user, action, cluster, file name, request ID or IP"
        placeholder="User, action, file"
        value={filters.q}
        onChange={(q) => change({ q })}
      />
      <ToggleChip
        label="Users only"
        on={filters.kind === "person"}
        onChange={(on) => change({ kind: on ? "person" : null })}
      />
      {(clusters.length > 1 || filters.cluster !== null) && (
        <FilterChip
          label="Cluster"
          value={filters.cluster}
          options={clusters}
          onChange={(cluster) => change({ cluster })}
        />
      )}
      <FilterChip label="By" value={filters.actor} options={actors} onChange={(actor) => change({ actor })} />
      <FilterChip
        label="Action"
        value={filters.action}
        options={actions}
        width={400}
        onChange={(action) => change({ action })}
      />
      <FilterChip
        label="Result"
        value={filters.outcome}
        options={outcomeOptions}
        onChange={(value) => change({ outcome: filterOutcomes.find((outcome) => outcome === value) ?? null })}
      />
      <TimeChip value={filters.time} nowMs={url.nowMs} onChange={(time) => change({ time })} />
      <MoreFilters filters={filters} onChange={change} />
      {creator !== undefined && (
        <Button
          size="xs"
          onClick={() => change({ actor: null, kind: null, q: `${creator} ${filters.q}`.trim() })}
        >
          Include their API tokens
        </Button>
      )}
      {filtered && (
        <Button size="xs" variant="ghost" onClick={() => change(emptyAuditFilters)}>
          Clear filters
        </Button>
      )}
      <span className="grow" />
      <span className={`t3 fs12 nowrap tn ${bar.match}`} role="status">
        {page === undefined ? "" : describeEntryCount(page, filtered)}
      </span>
    </search>
  );
}

/** `312 of 18,442 entries`. Counting has a limit, and the text says so. */
function describeEntryCount({ total, totalIsExact, all }: AuditPage, filtered: boolean): string {
  const entries = `${formatNumber(all)} ${all === 1 ? "entry" : "entries"}`;
  if (!filtered) return entries;
  return `${totalIsExact ? "" : "more than "}${formatNumber(total)} of ${entries}`;
}

/** All names in the log. Until they are loaded, only the actors of the visible rows. */
function useFilterOptions(
  page: AuditPage | undefined,
): Record<"clusters" | "actors" | "actions", ChipOption[]> {
  const { data } = useQuery(auditFacetsQuery);
  const rows = page?.rows ?? [];
  return {
    clusters: (data?.clusters ?? []).map(({ id, name }) => ({ value: id, label: name })),
    actors: (data?.actors ?? sortUniqueNames(rows.map((row) => row.actorName))).map(toOption),
    actions: [
      { value: restoreActions, label: "All restores", hint: "full and partial" },
      { value: secretActions, label: "All access to secrets", hint: "downloaded, read, revealed, sent" },
      ...(data?.actionFilters ?? []),
    ],
  };
}

const toOption = (value: string): ChipOption => ({ value, label: formatActor(value) });
const sortUniqueNames = (names: readonly string[]): string[] => [...new Set(names)].sort(compareNames);

type Props = { value: string | null; nowMs: number; onChange: (value: string | null) => void };

const presets = timePresets.map(({ value, label }) => ({
  value,
  label: label.charAt(0).toUpperCase() + label.slice(1),
}));

/** A period until now, or between two times. */
function TimeChip({ value, nowMs, onChange }: Props) {
  return (
    <RangeChip
      label="Time"
      title="Time range"
      value={value}
      range={parseAuditTimeRange(value, nowMs)}
      presets={presets}
      onChange={onChange}
    />
  );
}
