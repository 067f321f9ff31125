"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { computeInitialLockEnd } from "#core/backup/destinations/names.ts";
import type { KeepRules, RetentionList } from "#core/backup/retention/contract.ts";
import { retentionsQuery } from "../../schedules/index.ts";

type Props = {
  /** Retention rules of the destination. null: copies stay as long as their snapshots. */
  rules: KeepRules | null;
  dc: DatacenterChoice | null;
};

/** Until when a copy would be locked that was made now. */
export function LockDate({ rules, dc }: Props) {
  const times = useTimeFormatters();
  const { now } = times;
  const { data } = useQuery({ ...retentionsQuery, enabled: rules === null });
  if (rules === null && data === undefined) return null;
  const minimumAgeRules =
    rules === null ? listMinimumAges(data, dc) : [{ name: "", leastDays: rules.leastDays }];
  const without = minimumAgeRules.filter(({ leastDays }) => leastDays === null).map(({ name }) => name);
  if (without.length > 0)
    return (
      <p className="c-warn">Retention is off for {without.join(", ")}, so the lock would have no end date.</p>
    );
  const dates = minimumAgeRules.map(({ leastDays }) =>
    computeInitialLockEnd(now, { from: now, leastDays: leastDays ?? 0 }),
  );
  if (dates.length === 0) return null;
  const first = times.day(Math.min(...dates));
  const last = times.day(Math.max(...dates));
  return (
    <p className="t2">
      A copy made now is locked until <b className="med">{first}</b>
      {last !== first && ` to ${last}, depending on the datacenter`}. The lock is extended while the rules
      keep the copy.
    </p>
  );
}

/**
 * Minimum ages of the snapshots that the destination would get. null: nothing is deleted there, so no date is certain.
 */
function listMinimumAges(list: RetentionList | undefined, dc: DatacenterChoice | null) {
  const isChosen = (entry: RetentionList["places"][number]): boolean =>
    dc === null ||
    (dc.clusterId === entry.clusterId && (dc.datacenter === null || dc.datacenter === entry.datacenter));
  return (list?.places ?? []).filter(isChosen).map((entry) => {
    const retention = list?.retentions.find(({ id, enabled }) => enabled && id === entry.retentionId);
    return { name: formatDatacenterLabel(entry), leastDays: retention?.leastDays ?? null };
  });
}
