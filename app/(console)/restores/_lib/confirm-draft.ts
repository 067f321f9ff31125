import type { Preflight, ReturnInput, StartRestoreInput } from "#core/restore/full/contract.ts";
import { reasonCharsMin, withoutSafetyReasonCharsMin } from "#core/restore/full/names.ts";
import { isOutdated, type PreflightName } from "./preflight-words.ts";

/** The user's input before a restore or a rollback. */
export type ActDraft = {
  safety: boolean;
  withoutSafetyReason: string;
  reason: string;
  typed: string;
  token: string;
  tokenAfter: string;
};
export const emptyDraft: ActDraft = {
  safety: true,
  withoutSafetyReason: "",
  reason: "",
  typed: "",
  token: "",
  tokenAfter: "",
};

/** The first missing input; null if it is complete. */
export function missingInDraft(draft: ActDraft, datacenter: string): string | null {
  if (!draft.safety && draft.withoutSafetyReason.trim().length < withoutSafetyReasonCharsMin) {
    return "Enter a reason for skipping the safety snapshot (at least 10 characters)";
  }
  if (draft.reason.trim().length < reasonCharsMin) return "Enter a reason";
  return draft.typed.trim() === datacenter ? null : `Type ${datacenter} to confirm`;
}

/** The reason why the preflight blocks the restore, regardless of the input. */
export function blockedBy(preflight: Preflight | undefined, now: number): string | null {
  if (preflight === undefined || preflight.state === "running") return "The preflight is still running";
  if (preflight.state === "failed") return "The preflight failed. Run it again";
  if (preflight.lines.some((line) => line.result === "block")) return "Resolve blockers first";
  return isOutdated(preflight, now) ? "The preflight is out of date. Run it again" : null;
}

/** A new preflight can use the same name for another warning, so ticks count only for one run. */
export type Ticks = { preflightId: string; names: readonly PreflightName[] };

export function tickedOf(ticks: Ticks, preflightId: string): readonly PreflightName[] {
  return ticks.preflightId === preflightId ? ticks.names : [];
}

export function toggled(ticks: Ticks, preflightId: string, name: PreflightName, on: boolean): Ticks {
  const others = tickedOf(ticks, preflightId).filter((each) => each !== name);
  return { preflightId, names: on ? [...others, name] : others };
}

export function warningsOf(preflight: Preflight): PreflightName[] {
  return preflight.lines.filter((line) => line.result === "warning").map((line) => line.name);
}

export function unticked(preflight: Preflight, ticks: Ticks): string | null {
  const ticked = tickedOf(ticks, preflight.id);
  return warningsOf(preflight).every((name) => ticked.includes(name)) ? null : "Accept each warning";
}

/** Contains both names: the target, and the name typed by the user. */
export function toStartInput(preflight: Preflight, draft: ActDraft): StartRestoreInput {
  const { snapshot, target } = preflight;
  return {
    snapshotId: snapshot.id,
    clusterId: target.clusterId,
    datacenter: target.datacenter,
    preflightId: preflight.id,
    accepted: warningsOf(preflight),
    strict: true,
    ...typedFields(draft),
  };
}

export function toReturnInput(id: string, draft: ActDraft): ReturnInput {
  return { id, ...typedFields(draft) };
}

function typedFields(draft: ActDraft) {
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
