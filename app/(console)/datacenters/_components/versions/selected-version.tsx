"use client";

import { Button } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { withQuery } from "#app/_client/with-query.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { PaneBack } from "#app/_ui/layout/pane-back.tsx";
import panes from "#app/_ui/layout/two-panes.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { KeyVersion } from "#core/monitoring/datacenters/contract.ts";
import { usePlan } from "../../_lib/use-plan.ts";
import type { VersionRow } from "./version-rows.ts";
import { VersionValue } from "./version-value.tsx";

type Props = { dc: Datacenter; keyId: string; row: VersionRow; onSelect: (id: string | null) => void };

/** The time, the value and the plan all come from one snapshot, so the button restores what the page shows. */
export function SelectedVersion({ dc, keyId, row: { version, earlierId }, onSelect }: Props) {
  const times = useTimes();
  const plan = usePlan();
  const back = <PaneBack label="Back to the versions" onClick={() => onSelect(null)} />;
  if (version === null || version.change === "removed") {
    return (
      <>
        <header className={panes.head}>
          {back}
          <h2 className={panes.title}>
            {version === null ? "The key doesn't exist now" : `Deleted ${spanWords(version, times)}`}
          </h2>
        </header>
        {earlierId !== null && (
          <p className={panes.hint}>
            <Button onClick={() => onSelect(earlierId)}>Show the version before</Button>
          </p>
        )}
      </>
    );
  }
  const { snapshotId } = version;
  return (
    <>
      <header className={panes.head}>
        {back}
        <div className={panes.title}>
          <h2>Version from {times.title(version.takenAt)}</h2>
          <div className="t3 fs12">
            Written {spanWords(version, times)} ·{" "}
            <Link className="link" href={withQuery(`/snapshots/${snapshotId}`, { key: keyId })}>
              Open snapshot
            </Link>
          </div>
        </div>
        <GuardedButton
          permission="restore.run"
          scopes={[dc]}
          variant="primary"
          leftSection={<IconArrowBackUp aria-hidden />}
          loading={plan.isPending}
          onClick={() => plan.mutate({ ...dc, snapshotId, selections: [{ keyId }] })}
        >
          Restore this version…
        </GuardedButton>
      </header>
      <div className={panes.message}>
        {plan.isError && <ErrorNote title="Could not create the plan." error={plan.error} />}
        <RemoteArchiveNote snapshotId={snapshotId} />
      </div>
      <VersionValue dc={dc} keyId={keyId} version={version} />
    </>
  );
}

/** A snapshot doesn't say when a key was written, only that it was after the previous one. */
function spanWords({ before, takenAt }: KeyVersion, times: Times): string {
  if (before === null) return `before ${times.exact(takenAt)}`;
  const timeOf = times.short(before.takenAt) === times.short(takenAt) ? times.exact : times.short;
  return `between ${timeOf(before.takenAt)} and ${timeOf(takenAt)}`;
}
