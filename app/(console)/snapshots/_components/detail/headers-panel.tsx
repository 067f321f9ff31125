"use client";

import { isKept } from "#app/_client/snapshot-facts.ts";
import { Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { formatConsulHeader } from "../../_lib/headers.ts";
import classes from "./detail.module.css";
import { describeSnapshotStaleness } from "./staleness-words.ts";

/** Consul's response headers, and what they say about the archive. */
export function HeadersPanel({ row }: { row: SnapshotDetail }) {
  const times = useTimes();
  if (row.responseHeaders.length === 0) return null;
  const facts = row.responseHeaders.map(([name, value], at) => ({
    key: `${at}-${name}`,
    label: <span className="mono">{name}</span>,
    value: formatConsulHeader(name, value),
  }));
  return (
    <Panel>
      <PanelHeader title="Response headers" />
      <Facts className={classes.facts} facts={facts} />
      {isKept(row) && row.mode !== "file" && (
        <PanelFooter>{describeSnapshotStaleness(row, times)}</PanelFooter>
      )}
    </Panel>
  );
}
