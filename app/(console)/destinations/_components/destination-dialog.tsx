"use client";
import { Checkbox, SegmentedControl, Switch, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import { ApiError } from "#app/_client/requests/api.ts";
import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { DatacenterScopeSelect, toDatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { Fold } from "#app/_ui/layout/fold.tsx";
import type { Destination, SaveDestinationInput } from "#core/backup/destinations/contract.ts";
import type { DestinationKind } from "#core/engine/storage/names.ts";
import { saveDestination, tryDestination } from "../actions.ts";
import { destinationsQuery } from "../queries.ts";
import { AddressingField } from "./addressing-field.tsx";
import { AzureSignIn } from "./azure-sign-in.tsx";
import { type CopyRetentionDraft, CopyRetentionFields } from "./copy-retention-fields.tsx";
import type { EnableDestinationAction } from "./encrypt-dialog.tsx";
import { KeyPolicy } from "./key-policy.tsx";
import { LocationFields, rareFieldNames } from "./location-fields.tsx";
import { LockDate } from "./lock-date.tsx";
import { hasObjectLockSetting, LockFields } from "./lock-fields.tsx";
import { PrefixField } from "./prefix-field.tsx";
import { RemoveLocalField } from "./remove-local-field.tsx";

export type DestinationSuggestion = Pick<Destination, "name" | "kind">;

type Props = DialogProps & {
  suggestion?: DestinationSuggestion;
  saved: Destination | null;
  /** Called with the new destination as the server returns it. `enable`: call it once it is encrypted; null: it won't be. */
  onAdded?: (destination: Destination, enable: EnableDestinationAction | null) => void;
  /** Further fields. */
  children?: ReactNode;
};
type Settings = Omit<SaveDestinationInput, "id" | "config" | "placeChanges" | "encryption">;
type Config = Parameters<typeof tryDestination>[0]["config"];

const toRetentionDraft = (saved: Destination | null): CopyRetentionDraft => ({
  outliveDays: saved?.outliveDays ?? 30,
  rules: saved?.rules ?? null,
});

const toDestinationDraft = (saved: Destination | null, suggestion?: DestinationSuggestion) => ({
  name: (saved ?? suggestion)?.name ?? "",
  config: saved?.placeFields ?? {},
  scope: toDatacenterChoice(saved),
  ...toRetentionDraft(saved),
  giveUpDays: saved?.giveUpDays ?? null,
  adopts: saved?.adopts ?? false,
  enabled: saved?.enabled ?? true,
});

const toSettings = ({ config: _, scope, ...settings }: ReturnType<typeof toDestinationDraft>): Settings => ({
  ...settings,
  clusterId: scope?.clusterId ?? null,
  datacenter: scope?.datacenter ?? null,
});

const fetchDestination = async ({ id }: { id: string }): Promise<Destination | undefined> =>
  (await fetchFreshBeforeSave(destinationsQuery)).destinations.find((destination) => destination.id === id);

/** The changed fields of a saved destination. Its secret isn't shown, and stays unless the user types another. */
function toLocationChanges({ placeFields }: Destination, typed: Record<string, string>) {
  const changes = Object.entries(typed).filter(([field, text]) => text !== (placeFields[field] ?? ""));
  return changes.length === 0 ? {} : { placeChanges: Object.fromEntries(changes) };
}

/** False if the server couldn't read the saved location: the user has to type it again. */
const hasSavedLocationFields = (saved: Destination | null): saved is Destination =>
  saved !== null && Object.keys(saved.placeFields).length > 0;

/** Fields of the location arrive as `config.caFile`. A certificate that isn't trusted needs the CA file, too. */
function isAdvancedFieldError(error: unknown): boolean {
  if (!(error instanceof ApiError)) return false;
  const field = error.field?.split(".").at(-1) ?? "";
  const names = [
    ...rareFieldNames,
    "addressingStyle",
    "giveUpDays",
    "adopts",
    "lockBy",
    "lockDays",
    "timeZone",
  ];
  return names.includes(field) || /certificate|CA file|KMS|Object Lock/.test(error.message);
}

export function DestinationDialog({ suggestion, opened, onClose, onAdded, children, ...props }: Props) {
  const [draft, setDraft] = useState(toDestinationDraft(props.saved, suggestion));
  const { saved, mergeAndThrowOnConflict } = useConflictCheck(props.saved, {
    fetchCurrent: fetchDestination,
    toFormValues: toDestinationDraft,
    typed: draft,
    onMerged: setDraft,
  });
  const { name, config: typed, scope: dc, giveUpDays, adopts, enabled } = draft;
  const keeping: CopyRetentionDraft = { outliveDays: draft.outliveDays, rules: draft.rules };
  const updateDraft = (fields: Partial<typeof draft>) => setDraft((before) => ({ ...before, ...fields }));
  const setLocationFields = (config: Record<string, string>) => updateDraft({ config });
  const [kind, setKind] = useState<DestinationKind>((saved ?? suggestion)?.kind ?? "folder");
  // Only an encrypted destination gets the instance key. An alert is open until one has it.
  const [encrypts, setEncrypts] = useState(saved === null);
  const client = useQueryClient();
  const filledFields = Object.fromEntries(Object.entries(typed).filter(([, text]) => text !== ""));

  // A user can insist after a failed test, for example on a disk that is mounted later, or on a key that only reads.
  const [test, setTest] = useState<"due" | "failed" | "skipped">("due");

  async function testAndSave(input: SaveDestinationInput & { config?: Config }) {
    if (saved === null && input.config !== undefined && test !== "skipped") {
      const tried = await tryDestination({ name, config: input.config });
      setTest(
        tried.ok || tried.error.field !== undefined || tried.error.code === "confirmation_required"
          ? "due"
          : "failed",
      );
      if (!tried.ok) return tried;
    }
    return saveDestination(input);
  }
  const save = useActionAndRefresh(
    testAndSave,
    async (output) => {
      const { id } = output;
      if (toastIfAwaitingApproval(output) || saved !== null) return onClose();
      const { destinations } = await client.fetchQuery({ ...destinationsQuery, staleTime: 0 });
      const added = destinations.find((destination) => destination.id === id);
      const enableDestination: EnableDestinationAction = async () => {
        // Storing the recovery kit takes a while, in which someone can edit the destination.
        const current = await fetchDestination({ id });
        return saveDestination({ id, ...toSettings(current ? toDestinationDraft(current) : draft), enabled });
      };
      if (added !== undefined) onAdded?.(added, encrypts ? enableDestination : null);
    },
    mergeAndThrowOnConflict,
  );
  const onSave = () =>
    save.mutate({
      ...(saved === null ? {} : { id: saved.id }),
      ...(hasSavedLocationFields(saved)
        ? toLocationChanges(saved, typed)
        : { config: { kind, ...filledFields } as Config }),
      ...toSettings(draft),
      ...(saved === null && !encrypts && { encryption: "none" }),
      enabled: enabled && !encrypts,
    });
  const location = { kind, typed, onChange: setLocationFields, isSaved: hasSavedLocationFields(saved) };
  const isUnusual =
    adopts ||
    !enabled ||
    dc !== null ||
    keeping.rules !== null ||
    hasObjectLockSetting(typed) ||
    giveUpDays !== null ||
    (typed.addressingStyle ?? "auto") !== "auto" ||
    rareFieldNames.some((field) => typed[field]);
  return (
    <ActionDialog
      opened={opened}
      onClose={onClose}
      title={saved === null ? "Add destination" : `Edit ${saved.name}`}
      size={560}
      act={{ isPending: save.isPending || save.isSuccess, error: save.error }}
      onAct={onSave}
      verb="Save"
      failed={test === "failed" ? "Can't use this destination." : "Could not save the destination."}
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
        onChange={(event) => updateDraft({ name: event.currentTarget.value })}
      />
      <SegmentedControl
        aria-label="Type"
        value={kind}
        disabled={saved !== null}
        onChange={(next) => {
          setKind(next);
          setLocationFields({});
          setTest("due");
          save.reset();
        }}
        data={[
          { value: "folder", label: "Folder" },
          { value: "s3", label: "S3 bucket" },
          { value: "azure", label: "Azure Blob Storage" },
        ]}
      />
      <LocationFields {...location} isRare={false} />
      {kind === "s3" && typed.bucket && <KeyPolicy typed={typed} />}
      {kind === "azure" && <AzureSignIn typed={typed} onChange={setLocationFields} />}
      <Fold
        title="Advanced"
        look="section"
        sub={`${kind === "s3" ? "Object Lock, " : ""}retention and more`}
        mustOpen={isUnusual || isAdvancedFieldError(save.error)}
      >
        {kind !== "folder" && (
          <PrefixField
            value={typed.prefix ?? ""}
            onChange={(prefix) => setLocationFields({ ...typed, prefix })}
            saved={saved?.placeFields.prefix}
            isNew={saved === null}
          />
        )}
        <LocationFields {...location} isRare />
        {kind === "s3" && Boolean(typed.endpoint) && (
          <AddressingField
            value={typed.addressingStyle ?? "auto"}
            onChange={(addressingStyle) => setLocationFields({ ...typed, addressingStyle })}
          />
        )}
        {kind === "s3" && (
          <LockFields
            typed={typed}
            onChange={setLocationFields}
            until={<LockDate rules={keeping.rules} dc={dc} />}
          />
        )}
        <DatacenterScopeSelect
          label="Datacenter"
          value={dc}
          onChange={(choice) => updateDraft({ scope: choice })}
          description="A destination for all datacenters also gets Snapkeep's database backups."
        />
        {saved === null && (
          <Switch
            label="Encrypt copies"
            description="You'll create a recovery kit in the next step. Copying starts after that."
            checked={encrypts}
            onChange={(event) => setEncrypts(event.currentTarget.checked)}
          />
        )}
        <CopyRetentionFields
          id={saved?.id ?? null}
          value={keeping}
          onChange={updateDraft}
          isChanged={JSON.stringify(keeping) !== JSON.stringify(toRetentionDraft(saved))}
        />
        <Switch
          label={<b className="med">Enabled</b>}
          checked={enabled}
          onChange={(event) => updateDraft({ enabled: event.currentTarget.checked })}
        />
        <RemoveLocalField
          destinationId={saved?.id}
          days={giveUpDays}
          onChange={(days) => updateDraft({ giveUpDays: days })}
        />
        <Switch
          label="Import snapshots found here"
          description="Adds .snap files from other tools to the snapshot history, including future files. The files stay where they are."
          checked={adopts}
          onChange={(event) => updateDraft({ adopts: event.currentTarget.checked })}
        />
      </Fold>
      {children}
      {test !== "due" && (
        <Checkbox
          label="Add it although the test failed"
          checked={test === "skipped"}
          onChange={(event) => setTest(event.currentTarget.checked ? "skipped" : "failed")}
        />
      )}
    </ActionDialog>
  );
}
