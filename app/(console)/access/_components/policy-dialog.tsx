"use client";
import { Checkbox, Select, Switch } from "@mantine/core";
import { useState } from "react";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import { ApiError } from "#app/_client/requests/api.ts";
import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { SignInPolicy } from "#core/platform/access/contract.ts";
import { twoFactorScopes } from "#core/platform/access/names.ts";
import { formatMinutesOrHours, policyScopeLabels } from "../_lib/policy-text.ts";
import { getSignInPolicy, setSignInPolicy } from "../actions.ts";

type Props = DialogProps & { saved: SignInPolicy; provider: string | null };

export function PolicyDialog({ saved, provider, ...common }: Props) {
  const [policy, setDraft] = useState(saved);
  const [force, setForce] = useState(false);
  const { mergeAndThrowOnConflict } = useConflictCheck(saved, {
    fetchCurrent: () => fetchFreshBeforeSave(getSignInPolicy),
    toFormValues: (values) => values,
    typed: policy,
    onMerged(merged) {
      setDraft(merged);
      setForce(false);
    },
  });
  const save = useActionAndRefresh(setSignInPolicy, common.onClose, mergeAndThrowOnConflict);
  const locksOut = save.error instanceof ApiError && save.error.field === "force";
  /** Another policy may lock out other users than those that were named. */
  function editPolicyDraft(next: SignInPolicy): void {
    setDraft(next);
    setForce(false);
    save.reset();
  }
  return (
    <ActionDialog
      {...common}
      title="Sign-in policy"
      act={save}
      verb="Save"
      failed="Could not save the sign-in policy."
      hint="API tokens and the command line aren't affected."
      onAct={() => save.mutate({ ...policy, force })}
    >
      <Select
        label="Two-factor authentication"
        description="The restorer, administrator and backup roles have access to secrets. Affected users must set up two-factor authentication before they can continue, even if they are already signed in."
        data={twoFactorScopes.map((value) => ({ value, label: policyScopeLabels[value] }))}
        value={policy.twoFactor}
        onChange={(value) =>
          editPolicyDraft({
            ...policy,
            twoFactor: twoFactorScopes.find((twoFactorScope) => twoFactorScope === value) ?? policy.twoFactor,
          })
        }
      />
      {provider !== null && policy.twoFactor !== "off" && (
        <Switch
          label={`${provider} enforces two-factor authentication`}
          description="Turn this on only if the provider enforces it for all users, because Snapkeep can't check that. Otherwise, the provider must report two-factor authentication at each sign-in. Google, Entra and Keycloak don't do that by default. This doesn't apply to local accounts."
          checked={policy.providerEnforcesTwoFactor}
          onChange={(event) =>
            editPolicyDraft({ ...policy, providerEnforcesTwoFactor: event.currentTarget.checked })
          }
        />
      )}
      <MinutesField
        label="Ask again before sensitive actions"
        description="Applies to downloads, revealing secrets, restores, approvals, and changes to tokens, users, clusters or destinations. Cancelling and rolling back are exempt."
        choices={[5, 15, 60, 240]}
        value={policy.recentMinutes}
        onChange={(recentMinutes) => editPolicyDraft({ ...policy, recentMinutes })}
      />
      <MinutesField
        label="Sign out idle users"
        description="Leaving a page open doesn't count as activity. Every session expires after 12 h."
        choices={[15, 30, 60, 240]}
        value={policy.idleMinutes}
        onChange={(idleMinutes) => editPolicyDraft({ ...policy, idleMinutes })}
      />
      {(locksOut || force) && (
        <Checkbox
          label="Save even though this locks out users"
          checked={force}
          onChange={(event) => setForce(event.currentTarget.checked)}
        />
      )}
    </ActionDialog>
  );
}

type FieldProps = {
  label: string;
  description: string;
  choices: readonly number[];
  value: number | null;
  onChange: (minutes: number | null) => void;
};

function MinutesField({ choices, value, onChange, ...words }: FieldProps) {
  // The command line can set other times.
  const minuteChoices = [...new Set(value === null ? choices : [...choices, value])].sort((a, b) => a - b);
  const times = minuteChoices.map((minutes) => ({
    value: String(minutes),
    label: `After ${formatMinutesOrHours(minutes)}`,
  }));
  return (
    <Select
      {...words}
      data={[{ value: "never", label: "Never" }, ...times]}
      value={String(value ?? "never")}
      onChange={(chosen) => chosen !== null && onChange(chosen === "never" ? null : Number(chosen))}
    />
  );
}
