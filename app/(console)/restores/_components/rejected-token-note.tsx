import { Note } from "#app/_ui/status/note.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** For dialogs that need a working ACL token after a restore has removed the saved one. */
export function RejectedTokenNote({ row: { openRepairs } }: { row: RestoreDetail }) {
  if (!openRepairs?.isTokenRejected || openRepairs.hasOtherServers) return null;
  return (
    <Note tone="warn" title="Consul rejects the cluster's saved ACL token.">
      Enter a token from the restored snapshot below
      {openRepairs.whyNoPreviousToken === null &&
        ", or close this dialog and select Use the previous token again"}
      .
    </Note>
  );
}
