"use client";

import { IconArrowBackUp } from "@tabler/icons-react";
import { useSnapshotScope } from "#app/_client/use-snapshot-scope.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { selectionsMax } from "#core/restore/partial/names.ts";
import type { Choice } from "../_lib/choices.ts";
import { choose, useChosen } from "../_lib/chosen-store.ts";

type Props = {
  id: string;
  choice: Choice;
  /** The selected item, for screen readers. */
  label: string;
};

/** Adds an item to the selection for a partial restore. */
export function PartialRestoreButton({ id, choice, label }: Props) {
  const chosen = "chosen" in choice ? choice.chosen : null;
  const reason = "reason" in choice ? choice.reason : null;
  const selection = useChosen(id);
  const scope = useSnapshotScope(id);
  const isOn = chosen !== null && selection.some((item) => item.id === chosen.id);
  const isFull = selection.length >= selectionsMax ? `You can select up to ${selectionsMax} items` : null;
  return (
    <GuardedButton
      permission="restore.run"
      {...(scope === undefined ? {} : { scopes: [scope] })}
      reason={isOn ? "Already selected" : (reason ?? isFull)}
      size="xs"
      leftSection={<IconArrowBackUp size={14} aria-hidden />}
      aria-label={`Restore ${label}…`}
      onClick={() => chosen !== null && choose(id, chosen)}
    >
      Restore…
    </GuardedButton>
  );
}
