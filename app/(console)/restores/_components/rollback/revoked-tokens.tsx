"use client";

import { useEffect, useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { checkRollbackTokens } from "../../actions.ts";

/** Asks which tokens were deleted after the restore, and remembers whether the user has accepted exactly those. */
export function useRevokedTokens(restoreId: string) {
  const [acceptedIds, setAcceptedIds] = useState<string[]>([]);
  const { data, mutate: check } = useAction({
    // Not cached, because the input is a token.
    gcTime: 0,
    mutationFn: (token: string) => awaitActionData(checkRollbackTokens({ id: restoreId, token })),
  });
  useEffect(() => check(""), [check]);
  const warning = data?.warning ?? null;
  const tokenIds = data?.tokenIds ?? [];
  return {
    warning,
    problem: data?.problem ?? null,
    isKnown: data?.problem === null,
    isAccepted: warning !== null && tokenIds.every((id) => acceptedIds.includes(id)),
    acceptedIds,
    accept: (isOn: boolean) => setAcceptedIds(isOn ? tokenIds : []),
    check,
  };
}

export function RevokedTokensNote({
  warning,
  problem,
  isAccepted,
  accept,
}: ReturnType<typeof useRevokedTokens>) {
  if (warning === null) return problem !== null && <Note tone="warn" title={problem} />;
  return (
    <>
      <Note tone="warn" title={`${warning.title}.`}>
        {warning.detail} <b>{warning.todo}</b>
      </Note>
      <PlainCheckbox checked={isAccepted} onToggle={(event) => accept(event.currentTarget.checked)}>
        {warning.accept}
      </PlainCheckbox>
    </>
  );
}
