"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { Dialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { destinationsQuery } from "../queries.ts";
import type { OpenDestinationDialog } from "./destination-dialogs.tsx";
import css from "./destinations.module.css";

type Backup = NonNullable<Destination["backup"]>;
type Needs = Backup["needs"];

/** What a restore needs after this host is lost. Keep it equal to the table in docs/own-backups.md. */
const needsWords: Readonly<Record<Needs, string>> = {
  kit: "the recovery kit",
  "kit and secret": "the recovery kit and the value of SNAPKEEP_SECRET",
  secret: "the value of SNAPKEEP_SECRET",
  key: "a copy of secret.key, which only this host has",
};

/** Backups of Snapkeep's own database, with what a restore needs. */
export function OwnBackupsPanel({ dialog }: { dialog: Dialog<OpenDestinationDialog> }) {
  const { data } = useQuery(destinationsQuery);
  if (data?.backsUpDatabase === false)
    return (
      <Panel>
        <PanelHeader title="Snapkeep's database" />
        <PanelBody>
          It is on PostgreSQL, so Snapkeep doesn't back it up, neither to destinations nor before an upgrade.
          Schedule pg_dump for it.
        </PanelBody>
      </Panel>
    );
  const shown = data?.destinations.filter((one) => one.enabled || isUndecided(one)) ?? [];
  if (shown.length === 0) return null;
  return (
    <Panel>
      <PanelHeader
        title="Snapkeep's database"
        sub={
          <span className="from-768">
            users, schedules, history and audit log, backed up every 10 minutes
          </span>
        }
      />
      <DataTable
        label="Backups of Snapkeep's database"
        density="tall"
        columns={columnsOf(dialog)}
        rows={shown}
        rowKey={({ id }) => id}
        below={(destination) => reasonOf(destination, dialog)}
      />
    </Panel>
  );
}

const isUndecided = ({ databaseUse }: Destination): boolean =>
  databaseUse === "inherited" || databaseUse === "left";

const reasons: Readonly<Record<Destination["databaseUse"], string | null>> = {
  automatic: null,
  chosen: "It isn't for all clusters. An administrator chose it.",
  inherited: "It isn't for all clusters, but gets the data of all until you decide.",
  left: "It gets no new backups, but still has earlier ones.",
  none: "It isn't for all clusters, so it doesn't get the database.",
};

const columnsOf = (dialog: Dialog<OpenDestinationDialog>): Column<Destination>[] => [
  { head: "Destination", rowHead: true, className: "med", cell: ({ name }) => name },
  {
    head: "Latest backup",
    cell: ({ backup }) => (backup === null ? <span className="t3">off</span> : <Latest backup={backup} />),
  },
  {
    head: "To restore it, you need",
    cell: (destination) =>
      destination.backup && (
        <span className="row" style={{ gap: "4px 12px", flexWrap: "wrap" }}>
          {needsWords[destination.backup.needs]}
          {destination.backup.needs === "key" && destination.fixed === null && (
            <Button size="xs" onClick={() => dialog.open({ act: "encrypt", destination })}>
              Encrypt…
            </Button>
          )}
        </span>
      ),
  },
];

function reasonOf(destination: Destination, dialog: Dialog<OpenDestinationDialog>) {
  const why = reasons[destination.databaseUse];
  if (why === null) return null;
  return (
    <div className={css.more}>
      <span className={isUndecided(destination) ? "c-warn" : "t2"}>{why}</span>
      <Button
        size="xs"
        aria-label={`Decide whether ${destination.name} gets the database`}
        onClick={() => dialog.open({ act: "database", destination })}
      >
        Decide…
      </Button>
    </div>
  );
}

function Latest({ backup: { lastAt, fault } }: { backup: Backup }) {
  const time = lastAt === null ? null : <Time at={lastAt} as="short" />;
  if (fault !== null)
    return (
      <>
        <StateText state="failed" word={time ?? "none yet"} />
        <small>{fault}</small>
      </>
    );
  return time === null ? <span className="t3">none yet</span> : <StateText state="stored" word={time} />;
}
