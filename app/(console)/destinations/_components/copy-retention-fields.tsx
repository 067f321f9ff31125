import { Input, SegmentedControl } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { copyRetentionPreviewQuery } from "#app/_client/shared-data/copy-queries.ts";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { RetentionEffectNote } from "#app/_ui/retention/effect-note.tsx";
import ruleCss from "#app/_ui/retention/rule-fields.module.css";
import { RuleFields } from "#app/_ui/retention/rule-fields.tsx";
import { TimeZoneField } from "#app/_ui/timetable/time-zone-field.tsx";
import type { KeepRules } from "#core/backup/retention/contract.ts";
import { usualRules } from "#core/backup/retention/names.ts";

/** `rules`: null for as long as the snapshots, and `outliveDays` more. */
export type CopyRetentionDraft = { outliveDays: number; rules: KeepRules | null };
type Props = {
  id: string | null;
  value: CopyRetentionDraft;
  onChange: (value: CopyRetentionDraft) => void;
  isChanged: boolean;
};

/** How long the destination keeps copies, with the effect on the existing ones. */
export function CopyRetentionFields({ id, value, onChange, isChanged }: Props) {
  const { outliveDays, rules } = value;
  const [lastRules, setLastRules] = useState<KeepRules>({ ...usualRules, timeZone: "UTC" });
  function chooseRulesOrSnapshots(by: string): void {
    if (rules !== null) setLastRules(rules);
    onChange({ ...value, rules: by === "rules" ? lastRules : null });
  }
  return (
    <>
      <Input.Wrapper label="Keep copies" labelElement="div">
        <SegmentedControl
          aria-label="Keep copies"
          fullWidth
          value={rules === null ? "snapshots" : "rules"}
          onChange={chooseRulesOrSnapshots}
          data={[
            { value: "snapshots", label: "As long as the snapshot" },
            { value: "rules", label: "By separate rules" },
          ]}
        />
      </Input.Wrapper>
      {rules === null ? (
        <WholeNumberInput
          label="Keep copies of deleted snapshots for"
          description="Gives you time to notice an accidental deletion. Copies of folder tokens' snapshots can be deleted earlier."
          value={outliveDays}
          min={0}
          max={3_650}
          suffix=" d"
          onChange={(days) => onChange({ ...value, outliveDays: days })}
        />
      ) : (
        <>
          <RuleFields
            value={rules}
            onChange={(changed) => onChange({ ...value, rules: { ...rules, ...changed } })}
            ageHint="Copies are always kept for at least this long. These rules apply even after the snapshot itself is deleted."
          />
          <TimeZoneField
            value={rules.timeZone}
            description="Used for the start of a day, week, month and year."
            onChange={(timeZone) => onChange({ ...value, rules: { ...rules, timeZone } })}
          />
        </>
      )}
      {id !== null && <Preview id={id} value={value} isChanged={isChanged} />}
    </>
  );
}

function Preview({ id, value: { outliveDays, rules }, isChanged }: Omit<Props, "onChange"> & { id: string }) {
  const [debouncedRulesJson] = useDebouncedValue(JSON.stringify(rules ?? { outliveDays }), 300);
  const { data } = useQuery(copyRetentionPreviewQuery(id, JSON.parse(debouncedRulesJson)));
  if (data === undefined) return null;
  return (
    <div className={ruleCss.preview}>
      <RetentionEffectNote effect={data} isChanged={isChanged} words={["copy", "copies"]} />
    </div>
  );
}
