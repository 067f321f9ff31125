import { Input, SegmentedControl } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";

/** The typed fields of the location. */
type Typed = { [field: string]: string } & { lockBy?: string; lockDays?: string; lockMode?: string };
type Props = {
  typed: Typed;
  onChange: (typed: Typed) => void;
  /** The first lock period of a copy if locks follow the retention rules. */
  until: ReactNode;
};

const choices = [
  { value: "none", label: "Off" },
  { value: "days", label: "Fixed period" },
  { value: "rules", label: "While retained" },
];

export const hasObjectLockSetting = ({ lockBy, lockDays }: Typed): boolean =>
  lockBy === "rules" || Number(lockDays ?? 0) > 0;

/** Whether copies in a bucket are locked, for how long, and who can override it. */
export function LockFields({ typed, onChange, until }: Props) {
  const { lockDays = "0", lockMode = "GOVERNANCE" } = typed;
  const lockBy = hasObjectLockSetting(typed) ? (typed.lockBy ?? "days") : "none";
  const [lastDays, setLastDays] = useState("30");
  if (lockBy === "days" && lockDays !== lastDays) setLastDays(lockDays);
  const setObjectLockMode = (next: string) =>
    onChange({
      ...typed,
      lockBy: next === "rules" ? "rules" : "days",
      lockDays: next === "days" ? lastDays : "0",
    });
  return (
    <>
      <Input.Wrapper
        label="Object Lock"
        labelElement="div"
        description={`Requires a bucket with Object Lock enabled. ${lockBy === "rules" ? "Each copy is locked for as long as the retention rules are certain to keep it." : "Not even Snapkeep can delete a locked copy."}`}
      >
        <SegmentedControl
          aria-label="Object Lock"
          fullWidth
          value={lockBy}
          onChange={setObjectLockMode}
          data={choices}
        />
      </Input.Wrapper>
      {lockBy === "rules" && until}
      {lockBy === "days" && (
        <WholeNumberInput
          label="Days"
          value={Number(lockDays)}
          min={1}
          max={3_650}
          suffix=" d"
          onChange={(days) => onChange({ ...typed, lockDays: String(days) })}
        />
      )}
      {lockBy !== "none" && (
        <Input.Wrapper label="Retention mode" labelElement="div">
          <SegmentedControl
            aria-label="Retention mode"
            fullWidth
            value={lockMode}
            onChange={(mode) => onChange({ ...typed, lockMode: mode })}
            data={[
              { value: "GOVERNANCE", label: "Governance (can be bypassed)" },
              { value: "COMPLIANCE", label: "Compliance (can't be bypassed)" },
            ]}
          />
        </Input.Wrapper>
      )}
    </>
  );
}
