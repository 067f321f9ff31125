"use client";

import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { ChecksumsPanel } from "./checksums-panel.tsx";
import { HeadersPanel } from "./headers-panel.tsx";
import { RaftPanel } from "./raft-panel.tsx";
import { RequestPanel } from "./request-panel.tsx";

/** The contents of the fold, whose code is loaded when it is opened. */
export function TechnicalDetails({ row }: { row: SnapshotDetail }) {
  return (
    <>
      <ChecksumsPanel row={row} />
      <RaftPanel row={row} />
      <RequestPanel row={row} />
      <HeadersPanel row={row} />
    </>
  );
}
