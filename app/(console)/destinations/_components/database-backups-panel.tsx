"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Fragment } from "react";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { destinationsQuery } from "../queries.ts";
import type { OpenDestinationDialog } from "./destination-dialogs.tsx";
import css from "./destinations.module.css";

type Backup = NonNullable<Destination["backup"]>;
type Needs = Backup["needs"];

/** What a restore needs after this host is lost. Keep it equal to the table in docs/own-backups.md. */
const restoreNeedsTexts: Readonly<Record<Needs, string>> = {
  kit: "the recovery kit",
  "kit and secret": "the recovery kit and the value of SNAPKEEP_SECRET",
  secret: "the value of SNAPKEEP_SECRET",
  key: "a copy of secret.key, which exists only on the Snapkeep host",
};

/** Backups of Snapkeep's own database, with what a restore needs. */
export function DatabaseBackupsPanel({ dialog }: { dialog: DialogController<OpenDestinationDialog> }) {
  const { data } = useQuery(destinationsQuery);
  if (data?.backsUpDatabase === false)
    return (
      <Panel>
        <PanelHeader title="Snapkeep's database" />
        <PanelBody>
          Snapkeep doesn't back up a PostgreSQL database, not even before an upgrade. Schedule backups with
          pg_dump.
        </PanelBody>
      </Panel>
    );
  const visibleDestinations =
    data?.destinations.filter(
      (destination) => destination.enabled || isDatabaseBackupUndecided(destination),
    ) ?? [];
  if (visibleDestinations.length === 0) return null;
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
        columns={buildColumns(dialog)}
        rows={visibleDestinations}
        rowKey={({ id }) => id}
        below={(destination) => renderDecisionPrompt(destination, dialog)}
      />
      <RestoreCommands destinations={visibleDestinations} />
    </Panel>
  );
}

/** The console is lost with its host, so these commands have to be stored somewhere else. */
function RestoreCommands({ destinations }: { destinations: readonly Destination[] }) {
  const commands = destinations
    .map((destination) => {
      const { backup, location, isSealed } = destination;
      if (backup === null || location === null) return null;
      return {
        destination,
        command: `${location.restoreCommand}${isSealed ? " --recovery-key kit.txt" : ""}`,
      };
    })
    .filter((row) => row !== null);
  if (commands.length === 0) return null;
  return (
    <PanelBody className="stack" style={{ gap: 8 }}>
      <p className="t2">
        To restore Snapkeep, set the destination's credentials and run its command. Save it outside the
        Snapkeep host.
      </p>
      {commands.map(({ destination, command }) => (
        <Fragment key={destination.id}>
          <CliStrip command={command} label={`Copy the restore command for ${destination.name}`} />
          <CaFileNote destination={destination} />
        </Fragment>
      ))}
    </PanelBody>
  );
}

/** The command leaves the file out, because it can have another path on a new host. */
function CaFileNote({ destination: { name, kind, placeFields } }: { destination: Destination }) {
  if (!placeFields.caFile) return null;
  return (
    <p className="t2" style={{ overflowWrap: "anywhere" }}>
      {name} has its own CA. Keep a copy of <code>{placeFields.caFile}</code> with its command, and set{" "}
      <code>{kind === "s3" ? "AWS_CA_BUNDLE" : "NODE_EXTRA_CA_CERTS"}</code> to its path before you restore.
    </p>
  );
}

const isDatabaseBackupUndecided = ({ databaseUse }: Destination): boolean =>
  databaseUse === "inherited" || databaseUse === "left";

const reasons: Readonly<Record<Destination["databaseUse"], string | null>> = {
  automatic: null,
  chosen: "This destination is limited to one cluster. An administrator chose it for database backups.",
  inherited:
    "This destination is limited to one cluster, but receives data about all clusters until you decide.",
  left: "This destination receives no new database backups, but still has earlier ones.",
  none: "This destination is limited to one cluster, so it doesn't receive database backups.",
};

const buildColumns = (dialog: DialogController<OpenDestinationDialog>): TableColumn<Destination>[] => [
  { head: "Destination", rowHead: true, className: "med", cell: ({ name }) => name },
  {
    head: "Latest backup",
    cell: ({ backup, hold }) => {
      if (backup === null) return <span className="t3">off</span>;
      return hold === null ? <Latest backup={backup} /> : <span className="t3">unknown while on hold</span>;
    },
  },
  {
    head: "Required to restore Snapkeep",
    cell: (destination) =>
      destination.backup && (
        <span className="row" style={{ gap: "4px 12px", flexWrap: "wrap" }}>
          {restoreNeedsTexts[destination.backup.needs]}
          {destination.backup.needs === "key" && destination.fixed === null && (
            <Button size="xs" onClick={() => dialog.open({ act: "encrypt", destination })}>
              Encrypt…
            </Button>
          )}
        </span>
      ),
  },
];

function renderDecisionPrompt(destination: Destination, dialog: DialogController<OpenDestinationDialog>) {
  const reason = reasons[destination.databaseUse];
  if (reason === null) return null;
  return (
    <div className={css.more}>
      <span className={isDatabaseBackupUndecided(destination) ? "c-warn" : "t2"}>{reason}</span>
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
        <StateText state="failed" word={time ?? "no backups yet"} />
        <small>{fault}</small>
      </>
    );
  return time === null ? (
    <span className="t3">no backups yet</span>
  ) : (
    <StateText state="stored" word={time} />
  );
}
