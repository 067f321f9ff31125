"use client";

import { IconArrowBackUp } from "@tabler/icons-react";
import { useState } from "react";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { OneOffTokenField } from "#app/_ui/controls/one-off-token-field.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { PickedSnapshot, PickGroup } from "#core/monitoring/datacenters/contract.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";
import { useLeftOutTokens } from "../_lib/left-out-tokens.tsx";
import { usePlanAndOpenPartialRestore } from "../_lib/use-plan-partial-restore.ts";
import { MissingRecordGroups } from "./missing-record-groups.tsx";
import css from "./rail.module.css";

type Props = {
  picked: PickedSnapshot;
  dc: Datacenter;
  onChoose: () => void;
  /** After a datacenter went back, only the list of lost writes knows what is safe to preselect. */
  preselects: boolean;
};

/** What Snapkeep knows without a comparison: the missing names. */
export function MissingRecordsForm({ picked: { snapshot, comesBack }, dc, onChoose, preselects }: Props) {
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const { accessorIds: leftOutTokens, toggle: toggleLeftOut } = useLeftOutTokens();
  const [token, setToken] = useState("");
  const plan = usePlanAndOpenPartialRestore();
  const isChosen = ({ id, isPreselected }: PickGroup) => choices.get(id) ?? (preselects && isPreselected);
  const toggleGroupSelection = (group: PickGroup) => {
    setChoices(new Map(choices).set(group.id, !isChosen(group)));
    onChoose();
  };
  const toggleToken = (accessorId: string) => {
    toggleLeftOut(accessorId);
    onChoose();
  };
  const selections = withoutTokens(
    comesBack.filter(isChosen).flatMap((group) => group.selections),
    leftOutTokens,
  );
  const unusable = explainNotRestorable(snapshot);
  return (
    <>
      <MissingRecordGroups
        title="Deleted since this snapshot"
        label="Would come back"
        groups={comesBack}
        isChosen={isChosen}
        onToggle={toggleGroupSelection}
        onToggleToken={toggleToken}
      />
      <div className={css.way}>
        <p>Restores only the selected items. You can review the plan first, and undo the restore later.</p>
        <GuardedButton
          permission="restore.run"
          scopes={[dc]}
          fullWidth
          reason={unusable ?? explainPlanBlocker(selections.length)}
          leftSection={<IconArrowBackUp aria-hidden />}
          loading={plan.isPending}
          onClick={() =>
            plan.mutate({ ...dc, snapshotId: snapshot.id, selections, token: token || undefined })
          }
        >
          Restore selected…
        </GuardedButton>
        <OneOffTokenField dc={dc} value={token} onChange={setToken} purpose="this plan" />
        <ErrorNote title="Could not create the plan." error={plan.error} />
      </div>
    </>
  );
}

function explainPlanBlocker(count: number): string | null {
  if (count === 0) return "Select something above, or choose keys and records under Details";
  return count > selectionsMax
    ? `A plan can have up to ${selectionsMax} keys, folders and records. Select fewer`
    : null;
}
