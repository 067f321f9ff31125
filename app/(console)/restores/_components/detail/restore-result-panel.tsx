"use client";

import { Button } from "@mantine/core";
import { IconGitCompare } from "@tabler/icons-react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { ResultPanel } from "#app/_ui/restores/result-panel.tsx";
import { Announcement } from "#app/_ui/status/announcement.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { describeRestoreResult } from "../../_lib/result-text.ts";
import { findOutcomeDetails } from "../../_lib/stored-text.ts";
import { useOutageAlert } from "../../_lib/use-outage-alert.ts";
import { checkAgain } from "../../actions.ts";
import { RollbackOffer } from "../rollback/rollback-offer.tsx";
import { NextAction } from "./next-action.tsx";

/** Shows the state of the restore, what that means for the data, and what the user can do next. */
export function RestoreResultPanel({ row }: { row: RestoreDetail }) {
  const { title, meaning, ...state } = describeRestoreResult(row, useTimeFormatters(), useOutageAlert(row));
  return (
    <>
      <ResultPanel
        label="Result"
        state={state}
        title={title}
        meaning={meaning}
        errorText={findOutcomeDetails(row)}
        actions={<Actions row={row} />}
      />
      <Announcement
        goesOn={row.state === "running" || row.state === "waiting"}
        words={`${title}. ${meaning}`}
      />
    </>
  );
}

function Actions({ row }: { row: RestoreDetail }) {
  if (row.isRolledBack)
    return (
      <Button component={Link} href={`/restores/${row.returnedBy.at(-1)}`}>
        Open the rollback
      </Button>
    );
  if (row.hasMetOtherServers)
    return (
      <>
        <Button variant="primary" component={Link} href="/clusters">
          Check cluster…
        </Button>
        <CheckAgain row={row} isSuggested={false} />
      </>
    );
  return (
    <>
      <CheckAgain row={row} />
      <NextAction row={row} />
      <RollbackOffer row={row} />
    </>
  );
}

const TokenActionDialog = lazyDialog(() => import("../tokens/token-action-dialog.tsx"), "TokenActionDialog");

/** Checks an unknown outcome again. The datacenter only has to respond once. */
function CheckAgain({ row, isSuggested = true }: { row: RestoreDetail; isSuggested?: boolean }) {
  const dialog = useDialog<string>();
  if (!row.canCheckAgain) return null;
  // In a copy, a repair would also save the source's token, which the user has to choose.
  const repairsNodes = row.nodeSource !== null && !row.isCopy;
  return (
    <>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        {...(isSuggested && { variant: "primary" })}
        leftSection={<IconGitCompare aria-hidden />}
        onClick={() => dialog.open(row.id)}
      >
        Compare again…
      </GuardedButton>
      <DialogSlot dialog={dialog}>
        {(common, id) => (
          <TokenActionDialog
            id={id}
            act={(input) => checkAgain({ ...input, repair: repairsNodes })}
            savesFor={row.clusterId}
            title={`Compare current data in ${formatDatacenterLabel(row)}`}
            verb="Compare"
            failed="Could not compare the data."
            {...common}
          >
            Snapkeep takes a new snapshot of {formatDatacenterLabel(row)} and compares it with the restored
            snapshot
            {row.safetySnapshot === null ? "" : " and the safety snapshot"}.{" "}
            {repairsNodes
              ? "If the restore has succeeded, Snapkeep then repairs the nodes and switches back to its previous ACL token, where needed and permitted."
              : "This doesn't change any data."}
          </TokenActionDialog>
        )}
      </DialogSlot>
    </>
  );
}
