"use client";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { findEffectiveSetting, type ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";

type Props = {
  title: string;
  whyLocked: string | null;
  dc: ScheduleSettingsTarget;
  /** What the form saves to: `dc`, or its whole cluster. */
  target: ScheduleSettingsTarget;
  entries: readonly (ScheduleSettingsTarget & { clusterName: string })[];
  /** Whether the user opened the form for this part. */
  isWanted: boolean;
  children: ReactNode;
};

const scrollToPanel = (panel: HTMLElement | null): void => void panel?.scrollIntoView({ block: "center" });

/** One part of the form. It says where its values come from, and why they can't be changed. */
export function PartPanel({ title, whyLocked, dc, target, entries, isWanted, children }: Props) {
  const effectiveEntry = findEffectiveSetting(entries, target);
  const label = dc.datacenter && formatDatacenterLabel({ ...dc, datacenter: dc.datacenter });
  const isInherited = effectiveEntry !== null && effectiveEntry.datacenter !== target.datacenter;
  return (
    <Panel aria-label={title} ref={isWanted ? scrollToPanel : undefined}>
      <PanelHeader
        as="h3"
        title={title}
        sub={`for ${target.datacenter === null ? "all datacenters in the cluster" : label}`}
      />
      <PanelBody>
        <fieldset className="stack" style={{ gap: 16 }} disabled={whyLocked !== null}>
          {whyLocked !== null && <Note title={whyLocked} />}
          {isInherited && (
            <p className="t2">
              These settings are inherited from the cluster {effectiveEntry.clusterName}. Changes apply only
              to {label}.
            </p>
          )}
          {findEffectiveSetting(entries, dc) !== effectiveEntry && (
            <Note tone="warn" title={`This doesn't apply to ${label}, which has its own settings.`}>
              To change its settings, select “Only {label}”.
            </Note>
          )}
          {children}
        </fieldset>
      </PanelBody>
    </Panel>
  );
}
