"use client";
import { useQuery } from "@tanstack/react-query";
import { RetentionEffectNote } from "#app/_ui/retention/effect-note.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { KeepRules } from "#core/backup/retention/contract.ts";
import { noRules } from "#core/backup/retention/names.ts";
import { findEffectiveSetting, type ScheduleSettingsTarget } from "../_lib/settings-draft.ts";
import { retentionPreviewQuery, retentionsQuery } from "../queries.ts";

const toKeepRules = ({
  last,
  hourly,
  daily,
  weekly,
  monthly,
  yearly,
  leastDays,
  timeZone,
}: KeepRules): KeepRules => ({ last, hourly, daily, weekly, monthly, yearly, leastDays, timeZone });

/** What follows if the rules of a scope are removed. A datacenter then gets its cluster's, which may delete more. */
export function useInheritedRules(
  { clusterId, clusterName, datacenter }: ScheduleSettingsTarget & { clusterName: string },
  isRemoving: boolean,
) {
  const { data } = useQuery(retentionsQuery);
  const clusterRules =
    datacenter === null
      ? null
      : findEffectiveSetting(data?.retentions ?? [], { clusterId, datacenter: null });
  const inherits = isRemoving && clusterRules?.enabled === true;
  const preview = useQuery({
    ...retentionPreviewQuery({ clusterId, datacenter }, toKeepRules(clusterRules ?? noRules)),
    enabled: inherits,
  });
  const effect = inherits && !preview.isPlaceholderData ? preview.data?.now : undefined;
  return {
    text: clusterRules?.enabled
      ? `The rules for cluster ${clusterName} will apply instead.`
      : "Snapshots are no longer deleted automatically.",
    blocked: inherits && effect === undefined ? "Waiting for the retention preview" : null,
    effect,
    error: inherits ? preview.error : null,
  };
}

export function InheritedRulesEffect({ effect, error }: ReturnType<typeof useInheritedRules>) {
  return (
    <>
      {effect !== undefined && (
        <RetentionEffectNote effect={effect} isChanged words={["snapshot", "snapshots"]} />
      )}
      <ErrorNote title="Could not preview the rules." error={error} />
    </>
  );
}
