"use client";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { findConcurrentEditConflict } from "#app/_client/forms/outdated-form.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { type SettingsPart, settingsParts } from "#app/_client/url/settings-url.ts";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { useZoneChoice } from "#app/_ui/text/zone-choice.ts";
import { TimeZoneField } from "#app/_ui/timetable/time-zone-field.tsx";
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
import { PartFields, PartTabs } from "./part-tabs.tsx";
import { RetentionEffectHint } from "./retention-effect.tsx";
import { RetentionFields } from "./retention-fields.tsx";
import { ScheduleFields } from "./schedule-fields.tsx";
import { ScopeField } from "./scope-field.tsx";
import css from "./settings.module.css";

export type SettingsRequest = {
  /** The form opens with this tab. */
  part: SettingsPart;
  turnsOn: boolean;
  /** The user came to add a schedule, and may not know of an existing one. */
  addsSchedule?: boolean;
  /** By default, the form edits the whole cluster if that part of the datacenter comes from there. */
  isWhole?: boolean;
  onClose: () => void;
};
type Props = SettingsRequest & SavedLists & { dc: ScheduleSettingsTarget };

/** The only form for the schedule, the retention and the drills of a datacenter. */
export function SettingsForm({ dc, part, schedules, retentions, drills, onClose, ...request }: Props) {
  const mayEditCluster = useCan("schedule.manage", { clusterId: dc.clusterId, datacenter: null }).allowed;
  const schedule = findEffectiveSetting(schedules, dc);
  // A row without rules stands for its schedule. A button that turns retention on is about its own datacenter.
  const rules = findEffectiveSetting(retentions, dc) ?? (request.turnsOn ? null : schedule);
  const isInherited = (part === "retention" ? rules : schedule)?.datacenter === null;
  const parts = settingsParts.filter((settingsPart) => settingsPart !== "drill" || dc.datacenter !== null);
  const [tab, setTab] = useState(parts.includes(part) ? part : "schedule");
  const [isWhole, setWhole] = useState(mayEditCluster && (request.isWhole ?? isInherited));
  // The tab in which the user has chosen the other scope.
  const [movedPart, setMovedPart] = useState<SettingsPart | null>(null);
  const [typed, setTyped] = useState<Partial<SettingsDraft>>({});
  const [typedZone, setTypedZone] = useState<string | null>(null);
  // The form follows the saved settings until the first input. From then on, saving compares with those.
  const [opened, setOpened] = useState<SavedLists | null>(null);
  const lists = opened ?? { schedules, retentions, drills };
  if (opened === null && (typedZone !== null || Object.keys(typed).length > 0)) setOpened(lists);

  const target = isWhole ? { ...dc, datacenter: null } : dc;
  const browserZone = useZoneChoice().own ?? "UTC";
  const toSavedDraft = (saved: SavedLists, scope = target) =>
    toSettingsDraft(
      {
        schedule: findEffectiveSetting(saved.schedules, scope),
        retention: findEffectiveSetting(saved.retentions, scope),
        drill: findEffectiveSetting(saved.drills, dc),
      },
      browserZone,
    );
  const before = toSavedDraft(lists);
  const hasOwnEntry = (settingsPart: SettingsPart) =>
    findEffectiveSetting<ScheduleSettingsTarget>(
      settingsPart === "retention" ? lists.retentions : lists.schedules,
      target,
    )?.datacenter === target.datacenter;
  const editsSavedSchedule = request.addsSchedule === true && hasOwnEntry("schedule");
  const turnsOn = request.turnsOn && !editsSavedSchedule;
  // The new scope gets the values that the datacenter has now, unless it has its own.
  const copiedPart = movedPart === null || hasOwnEntry(movedPart) ? null : movedPart;
  const suggested = {
    ...before,
    ...(copiedPart !== null && { [copiedPart]: toSavedDraft(lists, dc)[copiedPart] }),
    ...(turnsOn && { [part]: { ...before[part], enabled: true } }),
  };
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
  const changes = pickChangedParts(before, draft, turnsOn ? part : copiedPart);

  const preview = useRetentionPreview(target, draft);
  const hasNewRules = changes.retention?.enabled === true;
  const effect = draft.retention.enabled ? preview.data : undefined;
  const lacksPreview = hasNewRules && !preview.isCurrent;
  const client = useQueryClient();
  const save = useAction({
    async mutationFn() {
      const saved = await fetchSchedulesAndRetentions();
      const conflict = findConcurrentEditConflict({
        opened: before,
        typed: { ...before, ...changes },
        saved: toSavedDraft(saved),
      });
      const drilled = dc.datacenter === null ? [] : [dc.datacenter];
      if (conflict === null) return saveScheduleRetentionAndDrills(target, changes, drilled, setTab);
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
  const setPart = (change: Partial<SettingsDraft>) => setTyped({ ...typed, ...change });
  function changeScope(isCluster: boolean) {
    if (isCluster === isWhole) return;
    setWhole(isCluster);
    setMovedPart(movedPart === null ? tab : null);
  }
  const sharesZone = zone !== null && editable.includes(tab);
  return (
    <ActionForm
      act={save}
      // New rules are never saved without their preview. Its error is in their tab.
      onAct={() => (lacksPreview ? setTab("retention") : save.mutate())}
      onClose={onClose}
      verb="Save"
      failed="Could not save all settings."
      blocked={
        lacksPreview && (preview.error === null || tab === "retention")
          ? "Waiting for the retention preview"
          : null
      }
      hint={
        effect !== undefined &&
        (effect.now.deleted + effect.now.held > 0 || tab === "retention") && (
          <RetentionEffectHint preview={effect} isChanged={hasNewRules} />
        )
      }
    >
      {editsSavedSchedule && (
        <Note tone="warn" title="You are editing an existing schedule.">
          This {target.datacenter === null ? "cluster" : "datacenter"} already has one
          {!before.schedule.enabled && ", which is turned off"}, and can't have a second. Saving changes it.
        </Note>
      )}
      <PartTabs parts={parts} openPart={tab} changedParts={Object.keys(changes)} onOpen={setTab}>
        <PartFields
          part={tab}
          isOn={draft[tab].enabled}
          onToggle={(enabled) => setPart({ [tab]: { ...draft[tab], enabled } })}
          whyLocked={whyLocked[tab]}
          dc={dc}
          target={tab === "drill" ? dc : target}
          entries={{ schedule: schedules, retention: retentions, drill: drills }[tab]}
        >
          {tab === "schedule" && (
            <ScheduleFields
              value={draft.schedule}
              target={target}
              onChange={(schedule) => setPart({ schedule })}
            />
          )}
          {tab === "retention" && preview.error !== null && (
            <div className={css.previewError}>
              <ErrorNote title="Could not preview the rules." error={preview.error} />
            </div>
          )}
          {tab === "retention" && (
            <RetentionFields
              value={draft.retention}
              preview={effect}
              onChange={(retention) => setPart({ retention })}
            />
          )}
          {tab === "drill" && (
            <DrillFields
              value={draft.drill}
              lastDrill={findEffectiveSetting(drills, dc)?.lastDrill ?? null}
              onChange={(drill) => setPart({ drill })}
            />
          )}
        </PartFields>
      </PartTabs>
      <div className={css.shared}>
        <ScopeField dc={dc} isForDrills={tab === "drill"} isWhole={isWhole} onWhole={changeScope} />
        <TimeZoneField
          value={draft[tab].timeZone}
          description={
            sharesZone ? "Also sets when each day starts for retention." : "Applies only to this tab."
          }
          disabled={!sharesZone && (whyLocked[tab] !== null || !draft[tab].enabled)}
          onChange={sharesZone ? setTypedZone : (timeZone) => setPart({ [tab]: { ...draft[tab], timeZone } })}
        />
      </div>
    </ActionForm>
  );
}
