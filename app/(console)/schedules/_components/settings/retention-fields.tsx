"use client";
import { Switch } from "@mantine/core";
import { RuleFields } from "#app/_ui/retention/rule-fields.tsx";
import type { RetentionDraft } from "../../_lib/settings-draft.ts";

type Props = { value: RetentionDraft; onChange: (value: RetentionDraft) => void };

/** How long snapshots are kept. It needs no schedule, because scripts can take the snapshots. */
export function RetentionFields({ value, onChange }: Props) {
  return (
    <>
      <Switch
        label={<b className="med">Delete old snapshots automatically</b>}
        description="Snapkeep always keeps pinned snapshots, the latest good snapshot, and the latest snapshot that was restored or passed a drill."
        checked={value.enabled}
        onChange={(event) => onChange({ ...value, enabled: event.currentTarget.checked })}
      />
      {value.enabled && (
        <>
          <p className="t2">
            A snapshot is kept if any rule matches. For the “Last” rule, API snapshots taken in the same hour
            count as one.
          </p>
          <RuleFields
            value={value}
            onChange={(changed) => onChange({ ...value, ...changed })}
            ageHint="Snapshots are always kept for at least this long. For an uploaded snapshot, the period starts at the time of upload."
          />
        </>
      )}
    </>
  );
}
