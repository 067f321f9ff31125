"use client";
import { Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { OneTimePassword } from "#core/platform/access/contract.ts";
import { createUser } from "../actions.ts";
import { createDefaultGrantDraft, GrantsEditor, toGrants } from "./grants-editor.tsx";
import { OneTimePasswordResult } from "./one-time-password-result.tsx";

type Props = DialogProps & { provider: string | null };

const fields = ["name", "grants"] as const;

export function AddUserDialog({ provider, opened, onClose }: Props) {
  const [made, setMade] = useState<OneTimePassword | null>(null);
  const [name, setName] = useState("");
  const [grants, setGrants] = useState(() => [createDefaultGrantDraft()]);
  const [breakGlass, setBreakGlass] = useState(false);
  const create = useActionAndRefresh(createUser, setMade);
  const errors = pickFieldErrors(create.error, fields);
  return (
    <ActionDialog
      opened={opened}
      title={made === null ? "Add user" : `User ${made.name} added`}
      size={600}
      act={create}
      verb="Add user"
      failed="Could not add the user."
      fields={fields}
      hint="You'll get a one-time password in the next step."
      onAct={() => create.mutate({ name, grants: toGrants(grants), breakGlass })}
      onClose={onClose}
      result={made && <OneTimePasswordResult made={made} onClose={onClose} />}
    >
      <TextInput
        label="Username"
        description="a-z, 0-9, dot, dash and underscore. Can't be changed later."
        value={name}
        error={errors.name}
        required
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <GrantsEditor value={grants} onChange={setGrants} error={errors.grants} />
      {provider !== null && (
        <Checkbox
          label="Break-glass account"
          description={`Can sign in with a password while ${provider} is down.`}
          checked={breakGlass}
          onChange={(event) => setBreakGlass(event.currentTarget.checked)}
        />
      )}
    </ActionDialog>
  );
}
