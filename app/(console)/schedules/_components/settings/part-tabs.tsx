"use client";
import { Switch, Tabs } from "@mantine/core";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import tabsCss from "#app/_ui/controls/link-tabs.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { findEffectiveSetting, type ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";
import css from "./settings.module.css";

const partTexts = {
  schedule: { tab: "Schedule", toggle: "Take snapshots automatically" },
  retention: { tab: "Retention", toggle: "Delete old snapshots automatically" },
  drill: { tab: "Restore drills", toggle: "Run restore drills automatically" },
} as const satisfies Record<SettingsPart, object>;

type TabsProps = {
  parts: readonly SettingsPart[];
  openPart: SettingsPart;
  changedParts: readonly string[];
  onOpen: (part: SettingsPart) => void;
  /** The content of the open tab. */
  children: ReactNode;
};

export function PartTabs({ parts, openPart, changedParts, onOpen, children }: TabsProps) {
  return (
    <Tabs
      unstyled
      value={openPart}
      onChange={(tab) => onOpen(parts.find((part) => part === tab) ?? openPart)}
    >
      <Tabs.List className={`${tabsCss.tabs} ${css.tabs}`}>
        {parts.map((part) => (
          <Tabs.Tab key={part} value={part} className={`focus-inside ${tabsCss.tab}`}>
            {partTexts[part].tab}
            {changedParts.includes(part) && (
              <span className={css.dot} role="img" aria-label="Unsaved changes" />
            )}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel key={openPart} value={openPart} className={css.panel}>
        {children}
      </Tabs.Panel>
    </Tabs>
  );
}

type PartProps = {
  part: SettingsPart;
  isOn: boolean;
  onToggle: (isOn: boolean) => void;
  whyLocked: string | null;
  dc: ScheduleSettingsTarget;
  /** What the part is saved to: `dc`, or its whole cluster. */
  target: ScheduleSettingsTarget;
  entries: readonly (ScheduleSettingsTarget & { clusterName: string })[];
  children: ReactNode;
};

/** A tab's switch and fields. It says where their values come from, and why they can't be changed. */
export function PartFields({ part, isOn, onToggle, whyLocked, dc, target, entries, children }: PartProps) {
  const effectiveEntry = findEffectiveSetting(entries, target);
  const label = dc.datacenter && formatDatacenterLabel({ ...dc, datacenter: dc.datacenter });
  const isInherited = effectiveEntry !== null && effectiveEntry.datacenter !== target.datacenter;
  return (
    <>
      <div className={css.lead}>
        <Switch
          label={<b className="med">{partTexts[part].toggle}</b>}
          checked={isOn}
          disabled={whyLocked !== null}
          onChange={(event) => onToggle(event.currentTarget.checked)}
        />
        {whyLocked !== null && <Note title={whyLocked} />}
        {isInherited && (
          <p className="t2">
            These settings are inherited from the cluster {effectiveEntry.clusterName}. Changes apply only to{" "}
            {label}.
          </p>
        )}
        {findEffectiveSetting(entries, dc) !== effectiveEntry && (
          <Note tone="warn" title={`This doesn't apply to ${label}, which has its own settings.`}>
            To change its settings, select “Only {label}” below.
          </Note>
        )}
      </div>
      <fieldset className="stack" disabled={whyLocked !== null || !isOn}>
        {children}
      </fieldset>
    </>
  );
}
