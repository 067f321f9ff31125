import { Textarea } from "@mantine/core";
import type { Ref } from "react";
import { restoreReasonCharsMax } from "#core/restore/full/names.ts";

export const validateReason = (reason: string): string | null =>
  reason.trim() === "" ? "Enter a reason" : null;

type Props = {
  value: string;
  onChange: (reason: string) => void;
  disabled?: boolean;
  ref?: Ref<HTMLTextAreaElement>;
};

export function ReasonField({ onChange, ...props }: Props) {
  return (
    <Textarea
      label="Reason"
      description="Saved in the audit log."
      rows={2}
      resize="vertical"
      maxLength={restoreReasonCharsMax}
      {...props}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
