"use client";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { findConcurrentEditConflict } from "#app/_client/forms/outdated-form.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { type SettingsPart, settingsParts } from "#app/_client/url/settings-url.ts";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { TimeZoneField } from "#app/_ui/timetable/time-zone-field.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { saveScheduleRetentionAndDrills } from "../../_lib/save-settings.ts";
import { fetchSchedulesAndRetentions, type SavedLists } from "../../_lib/saved-lists.ts";
import {
  findEffectiveSetting,
  findSharedTimeZone,
  pickChangedParts,
  type ScheduleSettingsTarget,
  type SettingsDraft,
  toSettingsDraft,
  withSharedTimeZone,
} from "../../_lib/settings-draft.ts";
import { useRetentionPreview } from "../../_lib/use-retention-preview.ts";
import { useSettingsLockReason } from "../../_lib/use-settings-lock-reason.ts";
import { DrillFields } from "./drill-fields.tsx";
import { PartPanel } from "./part-panel.tsx";
import { RetentionFields } from "./retention-fields.tsx";
import { RetentionPreviewChart } from "./retention-preview.tsx";
import { ScheduleFields } from "./schedule-fields.tsx";
import { TargetFields } from "./target-fields.tsx";

export type SettingsRequest = {
  start: ScheduleSettingsTarget;
  /** The form scrolls to this part. */
  part: SettingsPart;
  turnsOn: boolean;
  /** By default, the form edits the whole cluster if that part of the datacenter comes from there. */
  isWhole?: boolean | undefined;
  /** Whether the user can select another datacenter. */
  canChoose?: boolean;
  onClose: () => void;
};
type Props = SettingsRequest & SavedLists;

/** The only form for the schedule, the retention and the drills of a datacenter. */
export function SettingsForm({ start, part, schedules, retentions, drills, onClose, ...request }: Props) {
  const mayEditCluster = useCan("schedule.manage", { clusterId: start.clusterId, datacenter: null }).allowed;
  const isInherited =
    findEffectiveSetting<ScheduleSettingsTarget>(part === "retention" ? retentions : schedules, start)
      ?.datacenter === null;
  const [dc, setDc] = useState<ScheduleSettingsTarget>({
    clusterId: start.clusterId,
    datacenter: start.datacenter,
  });
  const [isWhole, setWhole] = useState(mayEditCluster && (request.isWhole ?? isInherited));
  const [typed, setTyped] = useState<Partial<SettingsDraft>>({});
  const [typedZone, setTypedZone] = useState<string | null>(null);
  // The form follows the saved settings until the first input. From then on, saving compares with those.
  const [opened, setOpened] = useState<SavedLists | null>(null);
  const lists = opened ?? { schedules, retentions, drills };
  if (opened === null && (typedZone !== null || Object.keys(typed).length > 0)) setOpened(lists);

  const target = isWhole ? { ...dc, datacenter: null } : dc;
  const toSavedDraft = (saved: SavedLists) =>
    toSettingsDraft({
      schedule: findEffectiveSetting(saved.schedules, target),
      retention: findEffectiveSetting(saved.retentions, target),
      drill: findEffectiveSetting(saved.drills, dc),
    });
  const before = toSavedDraft(lists);
  const suggested = request.turnsOn ? { ...before, [part]: { ...before[part], enabled: true } } : before;
  const whyLocked = {
    schedule: useSettingsLockReason("schedule.manage", target, schedules),
    retention: useSettingsLockReason("schedule.manage", target, retentions),
    drill: useSettingsLockReason("drill.run", dc, drills),
  };
  const editable = settingsParts.filter((settingsPart) => whyLocked[settingsPart] === null);
  const savedZone = findSharedTimeZone(before, editable);
  const zone = savedZone === null ? null : (typedZone ?? savedZone);
  const edited: SettingsDraft = { ...suggested, ...typed };
  const draft = zone === null ? edited : withSharedTimeZone(edited, editable, zone);
  const changes = pickChangedParts(before, draft, request.turnsOn ? part : null);

  const preview = useRetentionPreview(target, draft);
  const hasNewRules = changes.retention?.enabled === true;
  const deleted = hasNewRules ? (preview.data?.now.deleted ?? 0) : 0;
  const client = useQueryClient();
  const save = useMutation({
    async mutationFn() {
      const saved = await fetchSchedulesAndRetentions();
      const conflict = findConcurrentEditConflict({
        opened: before,
        typed: { ...before, ...changes },
        saved: toSavedDraft(saved),
      });
      if (conflict === null)
        return saveScheduleRetentionAndDrills(target, changes, dc.datacenter === null ? [] : [dc.datacenter]);
      setOpened(saved);
      setTyped(
        Object.fromEntries(
          Object.entries(conflict.merged).filter(([name]) => name in changes || name in typed),
        ),
      );
      throw conflict.error;
    },
    onSuccess: onClose,
    onSettled: () => void client.invalidateQueries(),
  });
  const common = { dc, target };
  const renderPartTimeZone = (settingsPart: SettingsPart) =>
    draft[settingsPart].enabled &&
    draft[settingsPart].timeZone !== zone && (
      <TimeZoneField
        value={draft[settingsPart].timeZone}
        description="Applies only to this section."
        onChange={(timeZone) => setTyped({ ...typed, [settingsPart]: { ...draft[settingsPart], timeZone } })}
      />
    );
  return (
    <ActionForm
      act={save}
      onAct={save.mutate}
      onClose={onClose}
      verb="Save"
      failed="Could not save all settings."
      blocked={hasNewRules && !preview.isCurrent ? "Waiting for the retention preview" : null}
      hint={deleted > 0 && `Retention will delete ${formatCountWithNoun(deleted, "snapshot")}.`}
    >
      <TargetFields
        dc={dc}
        isWhole={isWhole}
        onWhole={setWhole}
        onChoose={request.canChoose ? setDc : null}
      />
      {zone !== null && (
        <TimeZoneField
          value={zone}
          description="Applies to the times below, and sets when each day starts for retention."
          onChange={setTypedZone}
        />
      )}
      <PartPanel
        title="Schedule"
        whyLocked={whyLocked.schedule}
        {...common}
        entries={schedules}
        isWanted={false}
      >
        <ScheduleFields
          value={draft.schedule}
          target={target}
          onChange={(schedule) => setTyped({ ...typed, schedule })}
        />
        {renderPartTimeZone("schedule")}
      </PartPanel>
      <PartPanel
        title="Retention"
        whyLocked={whyLocked.retention}
        {...common}
        entries={retentions}
        isWanted={part === "retention"}
      >
        <RetentionFields
          value={draft.retention}
          onChange={(retention) => setTyped({ ...typed, retention })}
        />
        {renderPartTimeZone("retention")}
        {draft.retention.enabled && preview.data !== undefined && (
          <RetentionPreviewChart preview={preview.data} isChanged={hasNewRules} />
        )}
        {preview.error !== null && <ErrorNote title="Could not preview the rules." error={preview.error} />}
      </PartPanel>
      {dc.datacenter !== null && (
        <PartPanel
          title="Restore drills"
          whyLocked={whyLocked.drill}
          dc={dc}
          target={dc}
          entries={drills}
          isWanted={part === "drill"}
        >
          <DrillFields value={draft.drill} onChange={(drill) => setTyped({ ...typed, drill })} />
          {renderPartTimeZone("drill")}
        </PartPanel>
      )}
    </ActionForm>
  );
}
