"use client";
import { PasswordInput, SegmentedControl, Switch, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/action-dialog.tsx";
import { choiceOf, type DatacenterChoice, DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { sayIfWaiting } from "#app/_ui/say-if-waiting.ts";
import type { Destination, SaveDestinationInput } from "#core/copies/contract.ts";
import type { PlaceKind } from "#core/storage/names.ts";
import { saveDestination } from "../actions.ts";
import { destinationsQuery } from "../queries.ts";
import { AddressingField } from "./addressing-field.tsx";
import { AzureRights } from "./azure-rights.tsx";
import css from "./destinations.module.css";
import type { Enable } from "./encrypt-dialog.tsx";
import { type Keeping, KeepingFields } from "./keeping-fields.tsx";
import { KeyPolicy } from "./key-policy.tsx";
import { LockDate } from "./lock-date.tsx";
import { LockFields } from "./lock-fields.tsx";
import { RemoveLocalField } from "./remove-local-field.tsx";

type Props = {
  saved: Destination | null;
  opened: boolean;
  onClose: () => void;
  /** Called with the new destination as the server returns it. `enable`: call it once it is encrypted; null: it won't be. */
  onAdded?: (destination: Destination, enable: Enable | null) => void;
};
type Config = NonNullable<SaveDestinationInput["config"]>;
type Field = { name: string; label: string; placeholder?: string; secret?: true };

const caFile: Field = {
  name: "caFile",
  label: "CA file on the Snapkeep host, optional",
  placeholder: "/etc/ssl/certs/company.pem",
};
const fields: Record<PlaceKind, readonly Field[]> = {
  folder: [{ name: "path", label: "Folder", placeholder: "/mnt/backup" }],
  s3: [
    { name: "bucket", label: "Bucket", placeholder: "acme-consul" },
    { name: "region", label: "Region", placeholder: "us-east-1" },
    { name: "endpoint", label: "Endpoint (leave empty for AWS)", placeholder: "https://s3.example.com" },
    { name: "prefix", label: "Prefix", placeholder: "snapkeep/" },
    { name: "accessKeyId", label: "Access key (leave empty to use the environment)" },
    { name: "secretAccessKey", label: "Secret key", secret: true },
    { name: "sessionToken", label: "Session token (only for temporary keys)", secret: true },
    { name: "kmsKeyId", label: "KMS key, optional" },
    caFile,
  ],
  azure: [
    { name: "account", label: "Storage account", placeholder: "acmebackups" },
    { name: "container", label: "Container", placeholder: "consul" },
    { name: "prefix", label: "Prefix", placeholder: "snapkeep/" },
    { name: "key", label: "SAS token, account key or connection string", secret: true },
    caFile,
  ],
};

const keepingOf = (saved: Destination | null): Keeping => ({
  outliveDays: saved?.outliveDays ?? 30,
  rules: saved?.rules ?? null,
});

/** The changed fields of a saved destination. Its secret isn't shown, and stays unless the user types another. */
function changesOf({ placeFields }: Destination, typed: Record<string, string>) {
  const changes = Object.entries(typed).filter(([field, text]) => text !== (placeFields[field] ?? ""));
  return changes.length === 0 ? {} : { placeChanges: Object.fromEntries(changes) };
}

/** False if the server couldn't read the saved location: the user has to type it again. */
const isKnown = (saved: Destination | null): saved is Destination =>
  saved !== null && Object.keys(saved.placeFields).length > 0;

export function DestinationDialog({ saved, opened, onClose, onAdded }: Props) {
  const [name, setName] = useState(saved?.name ?? "");
  const [kind, setKind] = useState<PlaceKind>(saved?.kind ?? "folder");
  const [typed, setTyped] = useState<Record<string, string>>(saved?.placeFields ?? {});
  const [place, setPlace] = useState<DatacenterChoice | null>(choiceOf(saved));
  const [keeping, setKeeping] = useState(keepingOf(saved));
  const [giveUpDays, setGiveUp] = useState(saved?.giveUpDays ?? null);
  const [adopts, setAdopts] = useState(saved?.adopts ?? false);
  const [enabled, setEnabled] = useState(saved?.enabled ?? true);
  const [encrypts, setEncrypts] = useState(false);
  const client = useQueryClient();
  const given = Object.fromEntries(Object.entries(typed).filter(([, text]) => text !== ""));
  const scope = { clusterId: place?.clusterId ?? null, datacenter: place?.datacenter ?? null };
  const settings = { name, ...scope, ...keeping, giveUpDays, adopts, enabled };
  const save = useAction(saveDestination, async (output) => {
    const { id } = output;
    onClose();
    if (sayIfWaiting(output) || saved !== null) return;
    const { destinations } = await client.fetchQuery({ ...destinationsQuery, staleTime: 0 });
    const added = destinations.find((one) => one.id === id);
    const enable = () => saveDestination({ id, ...settings });
    if (added !== undefined) onAdded?.(added, encrypts ? enable : null);
  });
  const onSave = () =>
    save.mutate({
      ...(saved === null ? {} : { id: saved.id }),
      ...(isKnown(saved) ? changesOf(saved, typed) : { config: { kind, ...given } as Config }),
      ...settings,
      enabled: enabled && !encrypts,
    });
  return (
    <ActionDialog
      opened={opened}
      onClose={onClose}
      title={saved === null ? "Add destination" : `Edit ${saved.name}`}
      size={560}
      act={save}
      onAct={onSave}
      verb="Save"
      failed="Could not save the destination."
      hint={
        encrypts || saved?.isSealed
          ? "Copies are encrypted."
          : "Archives contain secrets, and copies aren't encrypted."
      }
    >
      <TextInput
        label="Name"
        value={name}
        maxLength={60}
        placeholder="Backup disk"
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <SegmentedControl
        aria-label="Type"
        value={kind}
        disabled={saved !== null}
        onChange={(next) => {
          setKind(next);
          setTyped({});
        }}
        data={[
          { value: "folder", label: "Folder" },
          { value: "s3", label: "S3 bucket" },
          { value: "azure", label: "Azure Blob Storage" },
        ]}
      />
      <div className={kind === "folder" ? "stack" : css.two}>
        {fields[kind].map((field) => {
          const Field = field.secret ? PasswordInput : TextInput;
          return (
            <Field
              key={field.name}
              label={field.label}
              placeholder={field.secret && isKnown(saved) ? "unchanged" : field.placeholder}
              value={typed[field.name] ?? ""}
              autoComplete="off"
              onChange={(event) => setTyped({ ...typed, [field.name]: event.currentTarget.value })}
            />
          );
        })}
      </div>
      {kind === "s3" && Boolean(typed.endpoint) && (
        <AddressingField
          value={typed.addressingStyle ?? "auto"}
          onChange={(addressingStyle) => setTyped({ ...typed, addressingStyle })}
        />
      )}
      {kind === "s3" && (
        <LockFields
          typed={typed}
          onChange={setTyped}
          until={<LockDate rules={keeping.rules} place={place} />}
        />
      )}
      {kind === "s3" && typed.bucket && <KeyPolicy typed={typed} />}
      {kind === "azure" && <AzureRights typed={typed} />}
      <DatacenterSelect
        label="Datacenter"
        value={place}
        onChange={setPlace}
        optional
        description="Leave empty for all datacenters. The destination then also gets the backups of Snapkeep's database."
      />
      {saved === null && (
        <Switch
          label="Encrypt copies"
          description="Next, you create a recovery kit. Nothing is written to the destination before that."
          checked={encrypts}
          onChange={(event) => setEncrypts(event.currentTarget.checked)}
        />
      )}
      <KeepingFields
        id={saved?.id ?? null}
        value={keeping}
        onChange={setKeeping}
        isChanged={JSON.stringify(keeping) !== JSON.stringify(keepingOf(saved))}
      />
      <RemoveLocalField days={giveUpDays} onChange={setGiveUp} />
      <Switch
        label="Import snapshots found here"
        description="Adds existing .snap files, and those that other tools write later, to the snapshot history. The files stay where they are."
        checked={adopts}
        onChange={(event) => setAdopts(event.currentTarget.checked)}
      />
      <Switch
        label={<b className="med">Enabled</b>}
        checked={enabled}
        onChange={(event) => setEnabled(event.currentTarget.checked)}
      />
    </ActionDialog>
  );
}
