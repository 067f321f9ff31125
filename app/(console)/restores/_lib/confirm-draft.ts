import type { PreflightView, RollbackInput, StartRestoreInput } from "#core/restore/full/contract.ts";
import { withoutSafetyReasonCharsMin } from "#core/restore/full/names.ts";
import { hasBlocker, isPreflightOutdated, isTargetEmpty, needsUserDecision } from "./preflight-text.ts";

/** The user's input before a restore or a rollback. */
export type RestoreConfirmationDraft = {
  safety: boolean;
  withoutSafetyReason: string;
  reason: string;
  typed: string;
  token: string;
  tokenAfter: string;
  /** Whether `tokenAfter` becomes the cluster's token if the current one stops working, and the form offers that. */
  savesToken: boolean;
  /** Whether a copy saves the source's token for the target, if the form offers that. */
  savesSourceToken: boolean;
};
export const emptyConfirmationDraft: RestoreConfirmationDraft = {
  safety: true,
  withoutSafetyReason: "",
  reason: "",
  typed: "",
  token: "",
  tokenAfter: "",
  savesToken: true,
  savesSourceToken: true,
};

/** The first missing input; null if it is complete. */
export function describeMissingRestoreInput(
  draft: RestoreConfirmationDraft,
  datacenter: string,
): string | null {
  if (!draft.safety && draft.withoutSafetyReason.trim().length < withoutSafetyReasonCharsMin) {
    return "Enter a reason for skipping the safety snapshot (at least 10 characters)";
  }
  if (draft.reason.trim() === "") return "Enter a reason";
  return draft.typed.trim() === datacenter ? null : `Type ${datacenter} to confirm`;
}

/** The reason why the preflight blocks the restore, regardless of the input. */
export function explainPreflightBlocker(preflight: PreflightView | undefined, now: number): string | null {
  if (preflight === undefined || preflight.state === "running") return "The preflight is still running";
  if (preflight.state === "failed") return "The preflight failed. Run it again";
  if (hasBlocker(preflight)) return "Resolve blockers first";
  return isPreflightOutdated(preflight, now) ? "The preflight is out of date. Run it again" : null;
}

const listWarnings = ({ lines }: PreflightView) => lines.filter((line) => line.result === "warning");

/** What the user confirms. A running preflight can still find more. */
export const listWarningsToConfirm = (preflight: PreflightView) =>
  preflight.state === "ready" ? listWarnings(preflight).filter(needsUserDecision) : [];

/** @param confirmedId a confirmation counts for one preflight, because the next one can have other warnings. */
export function describeMissingConfirmation(
  preflight: PreflightView,
  confirmedId: string | null,
): string | null {
  return listWarningsToConfirm(preflight).length === 0 || confirmedId === preflight.id
    ? null
    : "Confirm the warnings above";
}

/** A restore onto new servers includes the repairs that it needs. */
export const includesRepairs = (preflight: PreflightView): boolean =>
  isTargetEmpty(preflight) || preflight.lines.some(({ name }) => name === "node_ids");

/** Whether a copy removes the target's token, and only the source's token would replace it. */
export const needsSourceToken = (preflight: PreflightView, draft: RestoreConfirmationDraft): boolean =>
  preflight.isCopy &&
  preflight.lines.some(({ hasPreviousToken }) => hasPreviousToken) &&
  !isTokenToBeSaved(draft);

const isTokenToBeSaved = (draft: RestoreConfirmationDraft): boolean =>
  draft.savesToken && draft.tokenAfter.trim() !== "";

/**
 * Contains both names: the target, and the name typed by the user.
 * @param hasTokenChoice the form shows the checkbox for the source's token, which then decides about the repairs
 */
export function toStartRestoreInput(
  preflight: PreflightView,
  draft: RestoreConfirmationDraft,
  hasTokenChoice = false,
): StartRestoreInput {
  const { snapshot, target } = preflight;
  return {
    snapshotId: snapshot.id,
    clusterId: target.clusterId,
    datacenter: target.datacenter,
    preflightId: preflight.id,
    accepted: listWarnings(preflight).map(({ name }) => name),
    strict: true,
    repair: hasTokenChoice ? draft.savesSourceToken : includesRepairs(preflight),
    ...(isTokenToBeSaved(draft) && { saveTokenAfter: true }),
    ...toConfirmationFields(draft),
  };
}

export function toRollbackInput(id: string, draft: RestoreConfirmationDraft): RollbackInput {
  return {
    id,
    repair: true,
    ...(isTokenToBeSaved(draft) && { saveTokenAfter: true }),
    ...toConfirmationFields(draft),
  };
}

function toConfirmationFields(draft: RestoreConfirmationDraft) {
  const token = draft.token.trim();
  const tokenAfter = draft.tokenAfter.trim();
  return {
    confirmDatacenter: draft.typed.trim(),
    reason: draft.reason.trim(),
    ...(draft.safety ? {} : { withoutSafetyReason: draft.withoutSafetyReason.trim() }),
    ...(token === "" ? {} : { token }),
    ...(tokenAfter === "" ? {} : { tokenAfter }),
  };
}
