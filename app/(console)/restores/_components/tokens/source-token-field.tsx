"use client";

import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { includesRepairs } from "../../_lib/confirm-draft.ts";

type Props = {
  preflight: PreflightView;
  /** Why this user's copy can't save a token, or null. */
  whyNot: string | null;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
};

/** A copy removes the target's token. Without another one, the target's snapshots fail. */
export function SourceTokenField({ preflight, whyNot, isOn, onChange }: Props) {
  const { clusterName } = preflight.target;
  if (whyNot !== null)
    return (
      <div>
        <b className="med">Snapshots of {clusterName} will need another token</b>
        <p className="fs12 t3">They fail until it is saved. {whyNot}</p>
      </div>
    );
  return (
    <div className="stack gap4">
      <PlainCheckbox checked={isOn} onToggle={(event) => onChange(event.currentTarget.checked)}>
        <b className="med">Keep backing up {clusterName}</b>
      </PlainCheckbox>
      <p className="fs12 t3">
        Saves the source's ACL token as the token of {clusterName}
        {includesRepairs(preflight) && ", and repairs its nodes"}. Otherwise, its snapshots fail until you
        save another token.
      </p>
    </div>
  );
}
