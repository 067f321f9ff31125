"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import { describeScheduleScope } from "../_lib/run-text.ts";
import { findEffectiveSetting } from "../_lib/settings-draft.ts";
import { removeSchedule } from "../actions.ts";
import { retentionsQuery } from "../queries.ts";
import { InheritedRulesEffect, useInheritedRules } from "./inherited-rules.tsx";

type Props = DialogProps & { schedule: Schedule };
type Choice = "keep" | "remove";

/** Also asks whether to remove the retention rules of the same datacenter or cluster. */
export function RemoveScheduleDialog({ schedule, ...common }: Props) {
  const { id, clusterId, clusterName, datacenter } = schedule;
  const { data } = useQuery(retentionsQuery);
  const rules = findEffectiveSetting(data?.retentions ?? [], schedule);
  const hasRules = rules !== null && rules.datacenter === datacenter;
  const { data: list } = useQuery(schedulesQuery);
  const goesOn =
    datacenter !== null &&
    list?.schedules.some(
      (candidate) => candidate.clusterId === clusterId && candidate.datacenter === null && candidate.enabled,
    );
  const [choice, setChoice] = useState<Choice | null>(null);
  const inheritedRules = useInheritedRules(schedule, hasRules && choice === "remove");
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
          : inheritedRules.blocked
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
            <Radio value="remove" label="Remove the rules" description={inheritedRules.text} />
          </div>
        </Radio.Group>
      )}
      <InheritedRulesEffect {...inheritedRules} />
    </ActionDialog>
  );
}
