"use client";

import { SecretInput } from "./secret-input.tsx";

type Props = { value: string; onChange: (value: string) => void; purpose: string };

export function TokenField({ value, onChange, purpose }: Props) {
  return (
    <SecretInput
      label={`Token for ${purpose}`}
      description="Sent to Consul once as X-Consul-Token. Never stored or logged."
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
      // The user just opened this field.
      autoFocus
    />
  );
}
