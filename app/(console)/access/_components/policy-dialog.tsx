"use client";
import { Select } from "@mantine/core";
import { useState } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { SignInPolicy } from "#core/platform/access/contract.ts";
import { twoFactorScopes } from "#core/platform/access/names.ts";
import { minutesWords, scopeWords } from "../_lib/policy-words.ts";
import { setSignInPolicy } from "../actions.ts";

type Props = { saved: SignInPolicy; provider: string | null; opened: boolean; onClose: () => void };

export function PolicyDialog({ saved, provider, ...common }: Props) {
  const [policy, setPolicy] = useState(saved);
  const save = useAction(setSignInPolicy, common.onClose);
  return (
    <ActionDialog
      {...common}
      title="Sign-in policy"
      act={save}
      verb="Save"
      failed="Could not save the sign-in policy."
      hint="API tokens and the command line aren't affected."
      onAct={() => save.mutate(policy)}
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
      {provider !== null && policy.twoFactor !== "off" && saved.twoFactor === "off" && (
        <Note tone="warn" title={`${provider} must report two-factor authentication.`}>
          Otherwise its users can't continue after signing in. Try it with one of them right after saving.
        </Note>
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
