import { Note } from "#app/_ui/status/note.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isNearTransferLimit } from "#core/backup/snapshots/names.ts";

/** Warns that a larger archive or a slower transfer will exceed Consul's time limit. */
export function NearTimeLimitNote({ row }: { row: SnapshotDetail }) {
  if (row.transfer === null || !isNearTransferLimit(row)) return null;
  const { ms, limitMs } = row.transfer;
  return (
    <Note tone="warn" title="This snapshot used more than half of Consul's write timeout.">
      Consul took {formatDuration(ms)} to send this archive. http_config.write_timeout on {row.answeredBy} is{" "}
      {formatDuration(limitMs)}. Increase it before snapshots start to fail.
    </Note>
  );
}
