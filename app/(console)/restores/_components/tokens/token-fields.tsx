"use client";

import { SecretInput } from "#app/_ui/controls/secret-input.tsx";

type RestoreTokenDraft = { token: string; tokenAfter: string };

type Props = RestoreTokenDraft & { takesFocus: boolean; onChange: (tokens: RestoreTokenDraft) => void };

export function TokenFields({ token, tokenAfter, takesFocus, onChange }: Props) {
  return (
    <div className="stack gap12">
      <SecretInput
        label="Token for this restore"
        description="Used instead of the cluster's saved token. Never stored."
        value={token}
        visibilityToggleButtonProps={{ "aria-label": "Show token for this restore", tabIndex: 0 }}
        onChange={(event) => onChange({ token: event.currentTarget.value, tokenAfter })}
        autoFocus={takesFocus}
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
