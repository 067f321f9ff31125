"use client";

import { Button } from "@mantine/core";
import { useState } from "react";
import { DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { restoreTargetOf } from "../../_lib/live-datacenter.ts";
import css from "./restore.module.css";
import { RestoreList } from "./restore-list.tsx";

type Props = { comparison: Comparison; view: "lost" | null; onClose: () => void };

/** The list on the page of a comparison, where the user also chooses the target. */
export function RestorePanel({ comparison, view, onClose }: Props) {
  const [target, setTarget] = useState(restoreTargetOf(comparison));
  const title = view === null ? "Restore differences" : "Lost writes";
  return (
    <Panel aria-label={title}>
      <PanelHeader
        title={title}
        sub="from A"
        actions={
          <Button size="xs" variant="ghost" autoFocus onClick={onClose}>
            Close
          </Button>
        }
      />
      {view === null && (
        <div className={css.part}>
          <DatacenterSelect label="Target datacenter" value={target} onChange={setTarget} />
        </div>
      )}
      <RestoreList comparison={comparison} target={target} focus={view === null ? {} : { view }} />
    </Panel>
  );
}
