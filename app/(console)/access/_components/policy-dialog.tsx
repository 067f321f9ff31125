"use client";
import { Checkbox, Select, Switch } from "@mantine/core";
import { useState } from "react";
import { ApiError } from "#app/_client/api.ts";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import type { SignInPolicy } from "#core/platform/access/contract.ts";
import { twoFactorScopes } from "#core/platform/access/names.ts";
import { minutesWords, scopeWords } from "../_lib/policy-words.ts";
import { setSignInPolicy } from "../actions.ts";

type Props = { saved: SignInPolicy; provider: string | null; opened: boolean; onClose: () => void };

export function PolicyDialog({ saved, provider, ...common }: Props) {
  const [policy, setDraft] = useState(saved);
  const [force, setForce] = useState(false);
  const save = useAction(setSignInPolicy, common.onClose);
  const locksOut = save.error instanceof ApiError && save.error.field === "force";
  /** Another policy may lock out other users than those that were named. */
  function setPolicy(next: SignInPolicy): void {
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
        description="Restorer, administrator and backup reach secrets. Users without it can only set it up, also in open sessions."
        data={twoFactorScopes.map((value) => ({ value, label: scopeWords[value] }))}
        value={policy.twoFactor}
        onChange={(value) =>
          setPolicy({
            ...policy,
            twoFactor: twoFactorScopes.find((one) => one === value) ?? policy.twoFactor,
          })
        }
      />
      {provider !== null && policy.twoFactor !== "off" && (
        <Switch
          label={`${provider} enforces two-factor authentication`}
          description="Turn this on only if it does so for everyone: Snapkeep can't check it. Otherwise, the provider must report it for each sign-in, which Google, Entra and Keycloak don't by default. Local accounts always need their own."
          checked={policy.providerEnforcesTwoFactor}
          onChange={(event) =>
            setPolicy({ ...policy, providerEnforcesTwoFactor: event.currentTarget.checked })
          }
        />
      )}
      <MinutesField
        label="Ask again before sensitive actions"
        description="Downloading, revealing, restoring, approving, and changing tokens, users, clusters or destinations. Never for cancelling or rolling back."
        choices={[5, 15, 60, 240]}
        value={policy.recentMinutes}
        onChange={(recentMinutes) => setPolicy({ ...policy, recentMinutes })}
      />
      <MinutesField
        label="Sign out idle users"
        description="An open page isn't activity. Every session expires after 12 h."
        choices={[15, 30, 60, 240]}
        value={policy.idleMinutes}
        onChange={(idleMinutes) => setPolicy({ ...policy, idleMinutes })}
      />
      {(locksOut || force) && (
        <Checkbox
          label="Save it although it locks out users"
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
  const all = [...new Set(value === null ? choices : [...choices, value])].sort((a, b) => a - b);
  const times = all.map((minutes) => ({ value: String(minutes), label: `After ${minutesWords(minutes)}` }));
  return (
    <Select
      {...words}
      data={[{ value: "never", label: "Never" }, ...times]}
      value={String(value ?? "never")}
      onChange={(chosen) => chosen !== null && onChange(chosen === "never" ? null : Number(chosen))}
    />
  );
}
