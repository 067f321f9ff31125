import { IconCloud } from "@tabler/icons-react";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** Marks a snapshot without a local archive. Opening it downloads the archive first. */
export function RemoteArchiveMark({ awayAt }: Pick<SnapshotRow, "awayAt">) {
  if (awayAt === null) return null;
  const words = "The archive is stored only at its destinations. It is downloaded when needed.";
  return (
    <span title={words} className="t3">
      <IconCloud size={14} role="img" aria-label={words} style={{ verticalAlign: -2 }} />
    </span>
  );
}
