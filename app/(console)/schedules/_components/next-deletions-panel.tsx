"use client";
import { Button } from "@mantine/core";
import { IconPin } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { useHasBeenVisible } from "#app/_client/browser/use-has-been-visible.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time, Until, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { usePinSnapshot } from "#app/(console)/snapshots/index.ts";
import type { RetentionOutlookView } from "#core/backup/retention/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { retentionOutlookQuery } from "../queries.ts";
import css from "./watch.module.css";

type Going = RetentionOutlookView["rows"][number];

/** The next snapshots that retention deletes, with the reason and a button to keep them. */
export function NextDeletionsPanel({ isInView }: { isInView: boolean }) {
  const [isAll, setAll] = useState(false);
  const placeholder = useRef<HTMLParagraphElement>(null);
  const { data, error } = useQuery({
    ...retentionOutlookQuery(isAll),
    enabled: useHasBeenVisible(placeholder) || isInView,
  });
  if (data === undefined)
    return (
      <p ref={placeholder} className={css.quiet}>
        {error === null
          ? "Loading the next deletions…"
          : `Could not load the next deletions. ${error.message}`}
      </p>
    );
  const { rows, count, places: datacenters } = data;
  if (rows.length === 0)
    return (
      <p className={css.quiet}>
        {datacenters.some((dc) => dc.isOn)
          ? "No snapshots expire in the next 24 hours."
          : "No snapshots are deleted automatically."}
      </p>
    );
  return (
    <Panel aria-label="Expires next">
      <PanelHeader
        title="Expires next"
        sub={`${formatCountWithNoun(count, "snapshot")} in the next 24 hours`}
        actions={
          (isAll || rows.length < count) && (
            <Button size="xs" variant="ghost" onClick={() => setAll(!isAll)}>
              {isAll ? "Show less" : "Show all"}
            </Button>
          )
        }
      />
      <ul className={`lines ${css.list}`} aria-label="Snapshots that expire next">
        {rows.map((row) => (
          <Line key={row.snapshotId} row={row} />
        ))}
      </ul>
    </Panel>
  );
}

function Line({ row }: { row: Going }) {
  const times = useTimeFormatters();
  const { snapshotId: id, takenAt, archiveBytes, at, why, held, clusterName, datacenter } = row;
  const pin = usePinSnapshot();
  return (
    <li>
      <div className={css.when}>
        {at === null ? (
          <StateText state="warning" word="On hold" />
        ) : (
          <>
            <b className="med tn">
              <Time at={at} as="short" />
            </b>
            <small>
              <Until at={at} />
            </small>
          </>
        )}
      </div>
      <div className="grow">
        <Link href={`/snapshots/${id}`} prefetch={false}>
          <b className="med">{formatDatacenterLabel(row)}</b> <Time at={takenAt} as="short" />
        </Link>{" "}
        <span className="t3">{formatBytes(archiveBytes)}</span>
        <small>{held ?? why}</small>
      </div>
      <GuardedButton
        permission="snapshot.pin"
        scopes={[row]}
        size="xs"
        leftSection={<IconPin size={14} aria-hidden />}
        aria-label={`Keep the snapshot of ${formatDatacenterLabel(row)} from ${times.short(takenAt)}`}
        onClick={() => pin.mutate({ row: { id, clusterName, datacenter, takenAt }, pinned: true })}
      >
        Keep
      </GuardedButton>
    </li>
  );
}
