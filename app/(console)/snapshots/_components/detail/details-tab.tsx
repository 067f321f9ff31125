"use client";

import { isKept } from "#app/_client/snapshot-facts.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { formatBytes, unknownText } from "#app/_ui/text/format.ts";
import { describeSnapshotSource } from "#app/_ui/text/snapshot-name.ts";
import { ContentsPanel, type ContentsUrl } from "#app/(console)/_contents/index.ts";
import { DrillPanel } from "#app/(console)/drills/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { ActivityPanel } from "./activity-panel.tsx";
import { ChecksumsPanel } from "./checksums-panel.tsx";
import { CopiesPanel } from "./copies-panel.tsx";
import classes from "./detail.module.css";
import { HeadersPanel } from "./headers-panel.tsx";
import { RaftPanel } from "./raft-panel.tsx";
import { RequestPanel } from "./request-panel.tsx";
import type { DrillRequest } from "./use-drill-request.ts";

type Props = { row: SnapshotDetail; url: ContentsUrl; drill: DrillRequest };

export function DetailsTab({ row, url, drill }: Props) {
  return (
    <div className={classes.grid}>
      <div className={classes.column}>
        {isKept(row) && <DrillPanel row={row} isAsked={drill.isAsked} onAnswered={drill.done} />}
        {isKept(row) && <CopiesPanel id={row.id} />}
        <ActivityPanel id={row.id} />
        <ContentsPanel row={row} onOpen={url.showTable} />
      </div>
      <div className={classes.column}>
        <IdPanel row={row} />
        <ChecksumsPanel row={row} />
        <RaftPanel row={row} />
        <RequestPanel row={row} />
        <HeadersPanel row={row} />
      </div>
    </div>
  );
}

function IdPanel({ row }: { row: SnapshotDetail }) {
  const id = (
    <span className={classes.withCopy}>
      <span className="mono">{row.id}</span>
      <CopyButton text={row.id} label="Copy id" />
    </span>
  );
  return (
    <Panel>
      <PanelHeader title="Snapshot" sub={describeSnapshotSource(row)} />
      <Facts
        className={classes.facts}
        facts={[
          { label: "ID", value: id },
          { label: "Consul version", value: row.consulVersion ?? unknownText },
          { label: "Uncompressed size", value: formatBytes(row.stateBytes) },
        ]}
      />
    </Panel>
  );
}
