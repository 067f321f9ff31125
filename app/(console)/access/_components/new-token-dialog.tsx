"use client";
import { Button, Input, SegmentedControl, TextInput } from "@mantine/core";
import { useId, useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { CliTabs } from "#app/_ui/layout/cli-tabs.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { quoteForShell } from "#core/kernel/text/format-text.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { buildBackupCommands } from "../_lib/backup-script.ts";
import type { GrantableScopesByRole } from "../_lib/role-names.ts";
import { buildCurlExample, defaultTokenLifetimeDays, tokenLifetimeOptions } from "../_lib/token-text.ts";
import { useClustersWithDatacenters } from "../_lib/use-scopes.ts";
import { createToken } from "../actions.ts";
import css from "./access.module.css";
import { DoneFooter } from "./done-footer.tsx";
import { createDefaultGrantDraft, createGrantDraft, GrantsEditor, toGrants } from "./grants-editor.tsx";
import { OneTimeSecret } from "./one-time-secret.tsx";

type Props = DialogProps & { grantable: GrantableScopesByRole };
type Made = { token: TokenView; text: string };

const fields = ["name", "grants", "lifeDays"] as const;

export function NewTokenDialog({ grantable, opened, onClose }: Props) {
  const [made, setMade] = useState<Made | null>(null);
  const [name, setName] = useState("");
  const [grants, setGrants] = useState(() => [createDefaultGrantDraft(grantable)]);
  const [lifeDays, setLifeDays] = useState<number | null>(defaultTokenLifetimeDays);
  const create = useActionAndRefresh(createToken, setMade);
  const errors = pickFieldErrors(create.error, fields);
  return (
    <ActionDialog
      opened={opened}
      title={made === null ? "New API token" : `Token ${made.token.name} created`}
      size={600}
      act={create}
      verb="Create token"
      failed="Could not create the token."
      fields={fields}
      hint="A token never has more permissions than you. If you lose a role, the token loses it too."
      onAct={() => create.mutate({ name, grants: toGrants(grants), lifeDays })}
      onClose={onClose}
      result={made && <TokenShown made={made} onClose={onClose} />}
    >
      <TextInput
        label="Name"
        description="The tool or script that uses the token. Appears in the audit log as api:<name>."
        placeholder="ci-deploy"
        value={name}
        error={errors.name}
        required
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <GrantsEditor value={grants} onChange={setGrants} grantable={grantable} error={errors.grants} />
      {!grants.some(({ role }) => role === "backup" || role === "folder") &&
        grantable.backup?.length !== 0 && (
          <Note
            title="Is this for a backup script?"
            action={
              <Button size="xs" onClick={() => setGrants([createGrantDraft("backup", grantable)])}>
                Use the backup role
              </Button>
            }
          >
            Scripts that use <code>consul snapshot save</code> or <code>curl</code> only need Snapkeep's
            address and this token. The backup role can only take a snapshot and receive its archive.
          </Note>
        )}
      <LifeField value={lifeDays} onChange={setLifeDays} error={errors.lifeDays} />
    </ActionDialog>
  );
}

type LifeProps = {
  value: number | null;
  onChange: (days: number | null) => void;
  error: string | undefined;
};

function LifeField({ value, onChange, error }: LifeProps) {
  const id = useId();
  return (
    <Input.Wrapper
      label="Expiration"
      labelElement="div"
      labelProps={{ id }}
      error={error}
      description={value === null ? "Anyone who finds this token can use it until you revoke it." : undefined}
    >
      <div>
        <SegmentedControl
          aria-labelledby={id}
          value={String(value)}
          data={tokenLifetimeOptions.map(({ days, label }) => ({ value: String(days), label }))}
          onChange={(chosen) =>
            onChange(tokenLifetimeOptions.find(({ days }) => String(days) === chosen)?.days ?? null)
          }
        />
      </div>
    </Input.Wrapper>
  );
}

function TokenShown({ made: { token, text }, onClose }: { made: Made; onClose: () => void }) {
  const forScript = buildBackupCommands(token.grants, useClustersWithDatacenters(), window.location.origin);
  const { origin } = window.location;
  const folder = token.grants[0]?.folder;
  const example =
    folder === undefined
      ? buildCurlExample(origin)
      : `snapkeep log ${quoteForShell(folder)} --address ${origin}`;
  return (
    <>
      <div className="stack gap16">
        <OneTimeSecret label="Token" text={text}>
          Store it in your secret manager. Snapkeep stores only a hash.
        </OneTimeSecret>
        {forScript === null ? (
          <div>
            <span className={css.label}>Try it (with the token in SNAPKEEP_TOKEN)</span>
            <CliStrip command={example} label={folder === undefined ? "Copy curl command" : "Copy command"} />
          </div>
        ) : (
          <CliTabs label="Paste into the script (with the token in CONSUL_HTTP_TOKEN)" commands={forScript} />
        )}
      </div>
      <DoneFooter onClose={onClose} />
    </>
  );
}
