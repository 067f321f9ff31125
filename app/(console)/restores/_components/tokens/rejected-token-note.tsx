import { Note } from "#app/_ui/status/note.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** After a copy, the token that took the snapshot is the source's, which the target never had. */
export const formatPreviousTokenLabel = ({ isCopy }: RestoreDetail): string =>
  isCopy ? "Use the source's token" : "Use the previous token again";

/** For dialogs that need a working ACL token after a restore has removed the saved one. */
export function RejectedTokenNote({ row }: { row: RestoreDetail }) {
  const { openRepairs } = row;
  if (!openRepairs?.isTokenRejected || openRepairs.hasOtherServers) return null;
  return (
    <Note tone="warn" title="Consul rejects the cluster's saved ACL token.">
      Enter a token from the restored snapshot below
      {openRepairs.whyNoPreviousToken === null &&
        `, or close this dialog and select ${formatPreviousTokenLabel(row)}`}
      .
    </Note>
  );
}
