"use client";
import { Switch } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { type TimetableQueryInput, useSchedulePreview } from "#app/_client/shared-data/use-timetable.ts";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { formatDuration, formatRpo } from "#app/_ui/text/format.ts";
import { TimetableFields } from "#app/_ui/timetable/timetable-fields.tsx";
import { describeUnmetRpo, UnmetRpoNote } from "#app/(console)/_cluster-settings/index.ts";
import { runAllowanceMinutes, spreadSecondsMax } from "#core/backup/schedules/names.ts";
import type { ScheduleDraft, ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";
import css from "./settings.module.css";

type Props = {
  value: ScheduleDraft;
  target: ScheduleSettingsTarget;
  onChange: (value: ScheduleDraft) => void;
};

/** When snapshots are taken. It shows the next runs before the user saves. */
export function ScheduleFields({ value, target, onChange }: Props) {
  const isWhole = target.datacenter === null;
  const updateScheduleDraft = (change: Partial<ScheduleDraft>) => onChange({ ...value, ...change });
  const { mode, staleWithoutLeader = true, spreadSeconds = 0 } = value;
  return (
    <>
      <TimetableFields
        value={value}
        onCron={(cron) => updateScheduleDraft({ cron })}
        choices={["quarter", "hourly", "sixHours", "twelveHours", "daily", "weekly"]}
        nextTitle="Next runs"
      >
        {value.enabled && <DraftRpoNote target={target} table={value} />}
      </TimetableFields>
      <Fold title="Advanced" look="section" sub={summarizeAdvancedSettings(value, isWhole)}>
        <div className={css.advanced}>
          <Switch
            label={<b className="med">Take a stale snapshot if there is no leader</b>}
            description="Uses any server that responds. The snapshot is marked Stale, and doesn't count as a good snapshot."
            checked={staleWithoutLeader}
            onChange={(event) => updateScheduleDraft({ staleWithoutLeader: event.currentTarget.checked })}
          />
          <Switch
            label={<b className="med">Always use stale mode</b>}
            description="Reduces load on the leader. The data may lag slightly behind."
            checked={mode === "stale"}
            onChange={(event) =>
              updateScheduleDraft({ mode: event.currentTarget.checked ? "stale" : "consistent" })
            }
          />
          {isWhole && (
            <WholeNumberInput
              label="Stagger over"
              size="xs"
              description="Delays each datacenter, so they don't all run at once."
              value={spreadSeconds / 60}
              min={0}
              max={spreadSecondsMax / 60}
              suffix=" min"
              onChange={(minutes) => updateScheduleDraft({ spreadSeconds: minutes * 60 })}
            />
          )}
        </div>
      </Fold>
    </>
  );
}

/** Says all that the closed fold has, so that it needn't open for an unusual value. */
function summarizeAdvancedSettings(draft: ScheduleDraft, isWhole: boolean): string {
  const { mode, staleWithoutLeader = true, spreadSeconds = 0 } = draft;
  const consistentText = staleWithoutLeader
    ? "Consistent mode, or stale without a leader"
    : "Only consistent mode";
  const modeText = mode === "stale" ? "Always stale mode" : consistentText;
  if (!isWhole) return modeText;
  return `${modeText} · ${spreadSeconds === 0 ? "not staggered" : `staggered over ${formatDuration(spreadSeconds * 1_000)}`}`;
}

/** What a schedule that isn't saved yet means for the RPO. */
function DraftRpoNote({ target, table }: { target: ScheduleSettingsTarget; table: TimetableQueryInput }) {
  const cluster = useQuery(clustersQuery).data?.clusters.find(({ id }) => id === target.clusterId);
  const scheduleGapMinutes = useSchedulePreview(table)?.gapMinutes;
  if (cluster === undefined || scheduleGapMinutes === undefined) return null;
  if (cluster.objectiveFollows) {
    const rpo = formatRpo(scheduleGapMinutes + runAllowanceMinutes);
    return (
      <p>
        <b>RPO: {rpo}</b>, based on this schedule
      </p>
    );
  }
  // A schedule for the whole cluster goes by the name of the cluster.
  const labelScope =
    target.datacenter === null
      ? { clusterId: null, datacenter: cluster.name }
      : { clusterId: cluster.id, datacenter: target.datacenter };
  const unmet = describeUnmetRpo([{ ...labelScope, scheduleGapMinutes }], cluster.objectiveMinutes);
  return unmet && <UnmetRpoNote id={cluster.id} name={cluster.name} unmet={unmet} />;
}
