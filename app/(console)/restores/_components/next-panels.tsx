"use client";

import { Button } from "@mantine/core";
import { IconCamera, IconCheck, IconRestore } from "@tabler/icons-react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { isWatched } from "#app/_client/restore-facts.ts";
import { useAction } from "#app/_client/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { openTake, TakeHost } from "#app/(console)/snapshots/index.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { finishWatch } from "../actions.ts";

/** The next useful step after any outcome. */
export function NextPanels({ row }: { row: RestoreDetail }) {
  switch (row.state) {
    case "waiting":
    case "running":
    case "interrupted":
      return null;
    case "succeeded":
      return isWatched(row) ? <Finish row={row} /> : <TakeAgain row={row} />;
    case "unknown":
      return (
        <Again row={row} words="The snapshot is unchanged. Restoring it again replaces all current data." />
      );
    case "refused":
    case "failed":
    case "cancelled":
    case "declined":
    case "expired":
      return <Again row={row} words="The snapshot is unchanged and can be restored again." />;
    default:
      return row.state satisfies never;
  }
}

function Finish({ row }: { row: RestoreDetail }) {
  const finish = useAction(finishWatch);
  return (
    <Panel>
      <PanelHeader title="If everything looks good" />
      <div className={layout.confirm}>
        <p className="t2">
          Ends monitoring early.
          {row.safetySnapshot !== null && " You can still roll back within a day of the restore."}
        </p>
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          fullWidth
          variant="primary"
          leftSection={<IconCheck aria-hidden />}
          loading={finish.isPending}
          onClick={() => finish.mutate({ id: row.id })}
        >
          End monitoring
        </GuardedButton>
        {finish.isError && <ErrorNote title="Could not end monitoring." error={finish.error} />}
      </div>
    </Panel>
  );
}

function TakeAgain({ row }: { row: RestoreDetail }) {
  const seed = {
    datacenter: row.datacenter,
    ...(row.clusterId === null ? {} : { clusterId: row.clusterId }),
  };
  return (
    <Panel>
      <PanelHeader title="If everything looks good" />
      <div className={layout.confirm}>
        <p className="t2">
          Take a new snapshot to keep what has changed in {datacenterLabel(row)} since the restore.
        </p>
        <GuardedButton
          permission="snapshot.take"
          scopes={[row]}
          fullWidth
          variant="primary"
          leftSection={<IconCamera aria-hidden />}
          onClick={() => openTake(seed)}
        >
          Take snapshot…
        </GuardedButton>
        <TakeHost />
      </div>
    </Panel>
  );
}

function Again({ row, words }: { row: RestoreDetail; words: string }) {
  return (
    <Panel>
      <PanelHeader title="Next" />
      <div className={layout.confirm}>
        <p className="t2">{words}</p>
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          fullWidth
          leftSection={<IconRestore aria-hidden />}
          href={`/restores/new?snapshot=${row.snapshotId}`}
        >
          Restore again…
        </GuardedButton>
        <Button variant="ghost" fullWidth component={Link} href={`/snapshots/${row.snapshotId}`}>
          Open the snapshot
        </Button>
      </div>
    </Panel>
  );
}
