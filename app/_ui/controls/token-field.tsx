"use client";

import { PasswordInput } from "@mantine/core";

type Props = { value: string; onChange: (value: string) => void; purpose: string };

export function TokenField({ value, onChange, purpose }: Props) {
  return (
    <PasswordInput
      label={`Token for ${purpose}`}
      description="Sent to Consul once as X-Consul-Token. Never stored or logged."
      autoComplete="off"
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
      // The user just opened this field.
      autoFocus
    />
  );
}
