"use client";

import { SecretInput } from "#app/_ui/controls/secret-input.tsx";

export type Tokens = { token: string; tokenAfter: string };

type Props = Tokens & { onChange: (tokens: Tokens) => void };

export function TokenFields({ token, tokenAfter, onChange }: Props) {
  return (
    <div className="stack" style={{ gap: 12 }}>
      <SecretInput
        label="Token for this restore"
        description="Used instead of the cluster's saved token. Never stored. Run the preflight again to check it."
        value={token}
        visibilityToggleButtonProps={{ "aria-label": "Show token for this restore", tabIndex: 0 }}
        onChange={(event) => onChange({ token: event.currentTarget.value, tokenAfter })}
        // The user just opened this dialog.
        autoFocus
      />
      <SecretInput
        label="Token after the restore"
        description="Snapkeep verifies the result with this token, so it must be in the snapshot. Defaults to the cluster's saved token."
        value={tokenAfter}
        visibilityToggleButtonProps={{ "aria-label": "Show token after the restore", tabIndex: 0 }}
        onChange={(event) => onChange({ token, tokenAfter: event.currentTarget.value })}
      />
    </div>
  );
}
