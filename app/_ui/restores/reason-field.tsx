import { Textarea } from "@mantine/core";
import { restoreReasonCharsMax } from "#core/restore/full/names.ts";

export const validateReason = (reason: string): string | null =>
  reason.trim() === "" ? "Enter a reason" : null;

type Props = { value: string; onChange: (reason: string) => void };

export function ReasonField({ value, onChange }: Props) {
  return (
    <Textarea
      label="Reason"
      description="Saved in the audit log."
      rows={2}
      resize="vertical"
      maxLength={restoreReasonCharsMax}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
