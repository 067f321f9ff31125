"use client";
import { useState } from "react";
import { getErrorField } from "#app/_client/forms/field-errors.ts";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import {
  type ClusterDraft,
  createEmptyClusterDraft,
  draftToClusterInput,
  fetchCluster,
  type SecretDraft,
  toClusterDraft,
  toConnectionTestInput,
  updateCluster,
} from "#app/(console)/_cluster-settings/index.ts";
import type { ClusterView, ConnectionReport } from "#core/platform/clusters/contract.ts";
import { createCluster } from "../actions.ts";
import type { FieldErrors } from "./cluster-fields.tsx";
import { serializeTestInput, useConnectionTest } from "./use-connection-test.ts";

/** The state of the form, its test and its save, for the dialog and for the first run. */
export function useClusterForm(opened: ClusterView | null, onSaved: (cluster: ClusterView) => void) {
  const [draft, setDraft] = useState<ClusterDraft>(() =>
    opened === null ? createEmptyClusterDraft() : toClusterDraft(opened),
  );
  const { saved, mergeAndThrowOnConflict } = useClusterConflictCheck(opened, draft, setDraft);
  const [continuesHistory, setContinuesHistory] = useState<boolean>();
  const testing = useConnectionTest();
  const save = useActionAndRefresh(
    (): Promise<ActionResult<ClusterView>> => {
      const input = draftToClusterInput(draft);
      return saved === null
        ? createCluster({ ...input, continuesHistory })
        : updateCluster({ ...input, id: saved.id });
    },
    (output) => {
      toastIfAwaitingApproval(output);
      onSaved(output);
    },
    mergeAndThrowOnConflict,
  );
  const input = toConnectionTestInput(draft, saved?.id ?? null);
  const outdated = testing.testedKey !== undefined && testing.testedKey !== serializeTestInput(input);
  const tested = testing.report !== undefined && !outdated;
  const test = () => testing.run(input).catch(() => null);
  /** Tests the connection first. After a failed test, a second click still saves it. */
  const testConnectionThenSave = async () => {
    if (tested || canSaveWithoutReview(await test())) save.mutate();
  };
  return {
    saved,
    draft,
    setDraft,
    continuesHistory,
    setContinuesHistory,
    testing,
    outdated,
    test,
    testConnectionThenSave,
    save: () => save.mutate(),
    saving: save.isPending,
    saveError: getErrorField(save.error) === null ? save.error : null,
    fieldErrors: toFieldErrors(save.error ?? testing.error),
    /** The current settings were tested and failed. */
    failed: tested && !canSaveWithoutReview(testing.report),
  };
}

/** Saving closes the form, so nobody would see a warning about an address or a datacenter without a second click. */
const canSaveWithoutReview = (report: ConnectionReport | null | undefined): boolean =>
  report?.ok === true &&
  report.checks.every(
    ({ name, result }) => result === "pass" || (name !== "address" && name !== "datacenters"),
  );

function toFieldErrors(error: unknown): FieldErrors {
  const field = getErrorField(error);
  return field === null || !(error instanceof Error) ? {} : { [field]: error.message };
}

function classifySecret(secret: SecretDraft): "saved" | "new" | "none" {
  if (secret.act === "keep") return "saved";
  return secret.act === "replace" && secret.value !== "" ? "new" : "none";
}

const toComparableValues = (draft: ClusterDraft) => ({
  ...draft,
  addresses: draftToClusterInput(draft).addresses,
  watchedFolders: draftToClusterInput(draft).watchedFolders ?? [],
  token: classifySecret(draft.token),
  httpAuth: classifySecret(draft.httpAuth),
  clientKeyPem: classifySecret(draft.clientKeyPem),
});

/** Compares addresses and folders line by line, and secrets by whether there is one. */
function useClusterConflictCheck(
  opened: ClusterView | null,
  draft: ClusterDraft,
  setDraft: (draft: ClusterDraft) => void,
) {
  return useConflictCheck(opened, {
    fetchCurrent: fetchCluster,
    toFormValues: (cluster) => toComparableValues(toClusterDraft(cluster)),
    typed: toComparableValues(draft),
    onMerged(merged, current) {
      const chooseSecret = (name: "token" | "httpAuth" | "clientKeyPem"): SecretDraft =>
        merged[name] === classifySecret(draft[name]) ? draft[name] : toClusterDraft(current)[name];
      setDraft({
        ...merged,
        addresses: merged.addresses.join("\n"),
        watchedFolders: merged.watchedFolders.join("\n"),
        token: chooseSecret("token"),
        httpAuth: chooseSecret("httpAuth"),
        clientKeyPem: chooseSecret("clientKeyPem"),
      });
    },
  });
}
