"use client";

import { Button } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { withQuery } from "#app/_client/url/with-query.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { PaneBack } from "#app/_ui/layout/pane-back.tsx";
import panes from "#app/_ui/layout/two-panes.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { appendUtcToTimes } from "#app/_ui/text/server-times.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { KeyVersion, LiveKeyComparison } from "#core/monitoring/datacenters/contract.ts";
import { usePlanAndOpenPartialRestore } from "../../_lib/use-plan-partial-restore.ts";
import type { VersionRow } from "./version-rows.ts";
import { VersionValue } from "./version-value.tsx";
import css from "./versions.module.css";

type Props = {
  dc: Datacenter;
  keyId: string;
  row: VersionRow;
  live: LiveKeyComparison | null;
  onSelect: (id: string | null) => void;
};

const liveTitles: Record<LiveKeyComparison["state"] | "checking", string> = {
  checking: "Checking the key in Consul…",
  unchanged: "The key is unchanged",
  changed: "The key has changed",
  added: "The key exists again",
  missing: "The key doesn't exist now",
  unknown: "Snapkeep can't tell whether the key has changed",
};

/** The time, the value and the plan all come from one snapshot, so the button restores what the page shows. */
export function SelectedVersion({ dc, keyId, row: { version, earlierId }, live, onSelect }: Props) {
  const times = useTimeFormatters();
  const plan = usePlanAndOpenPartialRestore();
  const backButton = <PaneBack label="Back to the versions" onClick={() => onSelect(null)} />;
  if (version === null || version.change === "removed") {
    return (
      <>
        <header className={panes.head}>
          {backButton}
          <h2 className={panes.title}>
            {version === null
              ? liveTitles[live?.state ?? "checking"]
              : `Deleted ${describeWritePeriod(version, times)}`}
          </h2>
        </header>
        <div className={`${panes.hint} ${css.hint}`}>
          {version === null && live !== null && (
            <p>
              <LocalTimes text={appendUtcToTimes(live.text)} />
            </p>
          )}
          {earlierId !== null && (
            <Button onClick={() => onSelect(earlierId)}>
              {version === null ? "Show the last saved value" : "Show the version before"}
            </Button>
          )}
        </div>
      </>
    );
  }
  const { snapshotId } = version;
  return (
    <>
      <header className={panes.head}>
        {backButton}
        <div className={panes.title}>
          <h2>Version from {times.title(version.takenAt)}</h2>
          <div className="t3 fs12">
            Written {describeWritePeriod(version, times)} ·{" "}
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
        <ErrorNote title="Could not create the plan." error={plan.error} />
        <RemoteArchiveNote snapshotId={snapshotId} />
      </div>
      <VersionValue dc={dc} keyId={keyId} version={version} />
    </>
  );
}

/** A snapshot doesn't say when a key was written, only that it was after the previous one. */
function describeWritePeriod({ before, takenAt }: KeyVersion, times: Times): string {
  if (before === null) return `before ${times.exact(takenAt)}`;
  const timeOf = times.short(before.takenAt) === times.short(takenAt) ? times.exact : times.short;
  return `between ${timeOf(before.takenAt)} and ${timeOf(takenAt)}`;
}
