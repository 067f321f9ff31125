"use client";
import { Switch } from "@mantine/core";
import type { ReactNode } from "react";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { RuleFields } from "#app/_ui/retention/rule-fields.tsx";
import type { RetentionDraft } from "../_lib/retention-draft.ts";

type Props = {
  value: RetentionDraft;
  onChange: (value: RetentionDraft) => void;
  /** The cluster whose rules these are. */
  inheritedFrom: string | null;
  error?: string | undefined;
  /** More fields for the rules. */
  children?: ReactNode;
};

/** How long snapshots are kept. Off by default. */
export function RetentionPanel({ value, onChange, inheritedFrom, error, children }: Props) {
  return (
    <Panel>
      <PanelHeader title="Retention" sub="a snapshot is kept if any rule matches" />
      <PanelBody className="stack" style={{ gap: 16 }}>
        {inheritedFrom !== null && (
          <p className="t2">
            The rules of {inheritedFrom} apply. If you change them here, this datacenter gets its own.
          </p>
        )}
        <Switch
          label={<b className="med">Delete old snapshots automatically</b>}
          description="Pinned snapshots, the latest good snapshot and the latest one proven by a restore or drill are always kept."
          checked={value.enabled}
          onChange={(event) => onChange({ ...value, enabled: event.currentTarget.checked })}
        />
        {value.enabled && (
          <RuleFields
            value={value}
            onChange={(changed) => onChange({ ...value, ...changed })}
            ageHint="Younger snapshots are always kept. For uploads, the time of the upload counts."
            error={error}
          />
        )}
        {value.enabled && value.last > 0 && (
          <p className="t2">
            For Last, snapshots that scripts take with API tokens in one hour count as one.
          </p>
        )}
        {value.enabled && children}
      </PanelBody>
    </Panel>
  );
}
