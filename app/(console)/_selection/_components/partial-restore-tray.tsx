"use client";

import { Button } from "@mantine/core";
import { IconX } from "@tabler/icons-react";
import { useState } from "react";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { DatacenterSelect, toDatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { OneOffTokenField } from "#app/_ui/controls/one-off-token-field.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { clearSelectedItems, deselectItem, type SelectedSnapshotItem } from "../_lib/selection-store.ts";
import { useCreateAndOpenPlan } from "../_lib/use-create-plan.ts";
import classes from "./selection-tray.module.css";

type Props = {
  row: SnapshotDetail;
  chosen: readonly SelectedSnapshotItem[];
};

/** Shows the selected items and asks for the target. The next step is a plan, which writes nothing. */
export function PartialRestoreTray({ row, chosen }: Props) {
  const [target, setTarget] = useState(toDatacenterChoice(row));
  const [token, setToken] = useState("");
  const plan = useCreateAndOpenPlan(row.id);
  const reason = explainNotRestorable(row);
  return (
    <Panel className={classes.tray} aria-label="Partial restore">
      <PanelHeader
        title="Partial restore"
        sub={<span role="status">{chosen.length} selected</span>}
        actions={
          <Button size="xs" variant="ghost" onClick={() => clearSelectedItems(row.id)}>
            Clear
          </Button>
        }
      />
      <div className={classes.body}>
        <Chips id={row.id} chosen={chosen} />
        <DatacenterSelect label="Target datacenter" value={target} onChange={setTarget} />
        <GuardedButton
          permission="restore.run"
          scopes={target === null ? [row] : [row, target]}
          reason={reason ?? (target === null ? "Choose a datacenter" : null)}
          variant="primary"
          loading={plan.isPending}
          onClick={() =>
            target !== null &&
            plan.mutate({
              snapshotId: row.id,
              ...target,
              selections: chosen.map(({ selection }) => selection),
              token: token || undefined,
            })
          }
        >
          Review changes
        </GuardedButton>
        <div className={classes.wide}>
          <OneOffTokenField dc={target} value={token} onChange={setToken} purpose="this plan" />
          <p className="fs12 t3 from-768">You can review the changes before anything is written.</p>
          <ErrorNote title="Could not create the plan." error={plan.error} />
        </div>
      </div>
    </Panel>
  );
}

function Chips({ id, chosen }: { id: string; chosen: readonly SelectedSnapshotItem[] }) {
  return (
    <ul className={classes.chips} aria-label="Selected keys and records">
      {chosen.map((item) => {
        const words = formatKeyName(item.words, 60);
        return (
          <li key={item.id} className={classes.chip}>
            <bdi className="mono trunc">{words}</bdi>
            <button
              type="button"
              className={classes.remove}
              aria-label={`Remove ${words}`}
              onClick={() => deselectItem(id, item.id)}
            >
              <IconX size={13} aria-hidden />
            </button>
          </li>
        );
      })}
    </ul>
  );
}
