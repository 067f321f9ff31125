"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { RetentionEffectNote } from "#app/_ui/retention/effect-note.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { KeepRules } from "#core/backup/retention/contract.ts";
import { noRules } from "#core/backup/retention/names.ts";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import { describeScheduleScope } from "../_lib/run-text.ts";
import { findEffectiveSetting } from "../_lib/settings-draft.ts";
import { removeSchedule } from "../actions.ts";
import { retentionPreviewQuery, retentionsQuery } from "../queries.ts";

type Props = { schedule: Schedule; opened: boolean; onClose: () => void };
type Choice = "keep" | "remove";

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

/** Also asks whether to remove the retention rules of the same datacenter or cluster. */
export function RemoveScheduleDialog({ schedule, ...common }: Props) {
  const { id, clusterId, clusterName, datacenter } = schedule;
  const { data } = useQuery(retentionsQuery);
  const rules = findEffectiveSetting(data?.retentions ?? [], schedule);
  const hasRules = rules !== null && rules.datacenter === datacenter;
  const ofCluster =
    datacenter === null
      ? null
      : findEffectiveSetting(data?.retentions ?? [], { clusterId, datacenter: null });
  const { data: list } = useQuery(schedulesQuery);
  const goesOn =
    datacenter !== null &&
    list?.schedules.some(
      (candidate) => candidate.clusterId === clusterId && candidate.datacenter === null && candidate.enabled,
    );
  const [choice, setChoice] = useState<Choice | null>(null);
  const inherits = hasRules && choice === "remove" && ofCluster?.enabled === true;
  const preview = useQuery({
    ...retentionPreviewQuery({ clusterId, datacenter }, toKeepRules(ofCluster ?? noRules)),
    enabled: inherits,
  });
  const effect = inherits && !preview.isPlaceholderData ? preview.data?.now : undefined;
  const remove = useActionAndRefresh(removeSchedule, common.onClose);
  const sentence = `Remove schedule for ${describeScheduleScope(schedule)}`;
  return (
    <ActionDialog
      {...common}
      title={sentence}
      verb={sentence}
      failed="Could not remove the schedule."
      act={remove}
      danger
      blocked={
        (hasRules || data === undefined) && choice === null
          ? "Choose what happens to the retention rules"
          : inherits && effect === undefined
            ? "Waiting for the retention preview"
            : null
      }
      onAct={() => remove.mutate({ id, retention: choice ?? "keep" })}
    >
      <p>
        {goesOn
          ? `The schedule for cluster ${clusterName} will apply instead.`
          : "Scheduled snapshots will stop."}
      </p>
      {hasRules && (
        <Radio.Group
          label="Its retention rules"
          value={choice ?? ""}
          onChange={(value) => setChoice(value as Choice)}
        >
          <div className="stack" style={{ gap: 8, marginTop: 8 }}>
            <Radio
              value="keep"
              label="Keep the rules"
              description={
                rules.enabled ? "Old snapshots are still deleted automatically." : "The rules stay disabled."
              }
            />
            <Radio
              value="remove"
              label="Remove the rules"
              description={
                ofCluster?.enabled
                  ? `The rules for cluster ${clusterName} will apply instead.`
                  : "Snapshots are no longer deleted automatically."
              }
            />
          </div>
        </Radio.Group>
      )}
      {effect !== undefined && (
        <RetentionEffectNote effect={effect} isChanged words={["snapshot", "snapshots"]} />
      )}
      {inherits && preview.error !== null && (
        <ErrorNote title="Could not preview the rules." error={preview.error} />
      )}
    </ActionDialog>
  );
}
