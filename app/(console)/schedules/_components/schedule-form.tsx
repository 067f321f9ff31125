"use client";
import { Switch } from "@mantine/core";
import { useRouter } from "next/navigation";
import { type ReactNode, useState } from "react";
import { fieldErrors, formError } from "#app/_client/field-errors.ts";
import { useAction } from "#app/_client/use-action.ts";
import { WholeNumber } from "#app/_ui/controls/whole-number.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { NextTimes } from "#app/_ui/timetable/next-times.tsx";
import { TimetableFields } from "#app/_ui/timetable/timetable-fields.tsx";
import type { SaveScheduleInput } from "#core/backup/schedules/contract.ts";
import { spreadSecondsMax } from "#core/backup/schedules/names.ts";
import { useRetentionDraft } from "../_lib/use-retention-draft.ts";
import { saveSchedule } from "../actions.ts";
import { FormFrame } from "./form-frame.tsx";
import { RetentionPanel } from "./retention-panel.tsx";
import { RetentionPreviewPanel } from "./retention-preview-panel.tsx";
import { WithoutRules } from "./without-rules.tsx";

type Draft = Omit<SaveScheduleInput, "clusterId" | "datacenter"> & { timeZone: string };

type Props = {
  title: string;
  /** The datacenter or cluster; null until the user has chosen. */
  target: Pick<SaveScheduleInput, "clusterId" | "datacenter"> | null;
  saved: Draft;
  isNew?: boolean;
  /** The reason if it can't be changed here. */
  fixed?: string | null;
  actions?: ReactNode;
  /** The fields for the target. */
  children?: ReactNode;
};

const fields = ["cron", "timeZone", "last", "spreadSeconds"] as const;

/** The form of a schedule. It shows the next runs before the user saves. */
export function ScheduleForm({
  title,
  target,
  saved,
  isNew = false,
  fixed = null,
  actions,
  children,
}: Props) {
  const [draft, setDraft] = useState<Draft>(() => draftOf(saved));
  const router = useRouter();
  const save = useAction(saveSchedule, () => router.push("/schedules"));
  const retention = useRetentionDraft(target);
  const errors = fieldErrors(save.error, fields);
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const rules = retention.isChanged ? { retention: { ...retention.draft, timeZone: draft.timeZone } } : {};
  if (retention.query.data === undefined) return <WithoutRules query={retention.query} />;
  return (
    <FormFrame
      title={title}
      badge={
        !isNew && (
          <StateBadge
            state={saved.enabled ? "ok" : "cancelled"}
            word={saved.enabled ? "Enabled" : "Disabled"}
          />
        )
      }
      actions={actions}
      target={target}
      fixed={fixed}
      failed="Could not save the schedule."
      error={formError(save.error, fields)}
      isSaving={save.isPending}
      onSave={(chosen) => save.mutate({ ...draft, ...chosen, ...rules })}
    >
      <div>
        {children}
        <Panel>
          <PanelHeader title="Schedule" />
          <PanelBody className="stack" style={{ gap: 16 }}>
            <TimetableFields
              value={draft}
              onChange={({ cron, timeZone }) => set({ cron, timeZone })}
              choices={["quarter", "hourly", "daily", "weekly"]}
              errors={errors}
            />
            <Switch
              label={<b className="med">Enabled</b>}
              description="Disable to pause snapshots without deleting the schedule."
              checked={draft.enabled ?? true}
              onChange={(event) => set({ enabled: event.currentTarget.checked })}
            />
          </PanelBody>
        </Panel>
        <RetentionPanel
          value={retention.draft}
          onChange={retention.setDraft}
          inheritedFrom={retention.inheritedFrom}
          error={errors.last}
        />
        <Fold
          title="Advanced"
          sub={target?.datacenter === null ? "stale mode, staggering" : "stale mode"}
          mustOpen={isUnusual(draft) || errors.spreadSeconds !== undefined}
        >
          <PanelBody className="stack" style={{ gap: 16 }}>
            <Switch
              label={<b className="med">Take a stale snapshot if there is no leader</b>}
              description="Uses any server that responds. The snapshot is marked Stale and doesn't count as a good snapshot."
              checked={draft.staleWithoutLeader ?? true}
              onChange={(event) => set({ staleWithoutLeader: event.currentTarget.checked })}
            />
            <Switch
              label={<b className="med">Always use stale mode</b>}
              description="Any server can respond, which reduces load on the leader. Data may lag slightly behind it."
              checked={draft.mode === "stale"}
              onChange={(event) => set({ mode: event.currentTarget.checked ? "stale" : "consistent" })}
            />
            {target?.datacenter === null && (
              <WholeNumber
                label="Stagger over"
                description="Starts each datacenter with a fixed delay of up to this time, so they don't all run at once."
                value={(draft.spreadSeconds ?? 0) / 60}
                min={0}
                max={spreadSecondsMax / 60}
                suffix=" min"
                error={errors.spreadSeconds}
                onChange={(minutes) => set({ spreadSeconds: minutes * 60 })}
              />
            )}
          </PanelBody>
        </Fold>
      </div>
      <div>
        <Panel>
          <PanelHeader title="Next 5 runs" sub="preview, times in UTC" />
          <NextTimes table={draft} />
        </Panel>
        {target !== null && retention.draft.enabled && (
          <RetentionPreviewPanel
            target={target}
            draft={retention.draft}
            table={{ cron: draft.cron, timeZone: draft.timeZone }}
            isChanged={retention.isChanged}
          />
        )}
      </div>
    </FormFrame>
  );
}

const isUnusual = ({ mode, staleWithoutLeader = true, spreadSeconds = 0 }: Draft): boolean =>
  mode === "stale" || !staleWithoutLeader || spreadSeconds > 0;

/** Only the fields that the user can change. */
function draftOf({
  cron,
  timeZone,
  spreadSeconds,
  mode,
  maxStaleMs,
  staleWithoutLeader,
  enabled,
}: Draft): Draft {
  return { cron, timeZone, spreadSeconds, mode, maxStaleMs, staleWithoutLeader, enabled };
}
