"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import table from "#app/_ui/fact-table.module.css";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/panel.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import { Utc } from "#app/_ui/time.tsx";
import type { Dialog } from "#app/_ui/use-dialog.ts";
import type { Destination } from "#core/copies/contract.ts";
import { destinationsQuery } from "../queries.ts";
import type { Asked } from "./destination-dialogs.tsx";
import css from "./destinations.module.css";

type Backup = NonNullable<Destination["backup"]>;
type Needs = Backup["needs"];

/** What a restore needs after this host is lost. Keep it equal to the table in docs/disaster-recovery.md. */
const needsWords: Readonly<Record<Needs, string>> = {
  kit: "the recovery kit",
  "kit and secret": "the recovery kit and the value of SNAPKEEP_SECRET",
  secret: "the value of SNAPKEEP_SECRET",
  key: "a copy of secret.key, which only this host has",
};

/** Backups of Snapkeep's own database, with what a restore needs. */
export function OwnBackupsPanel({ dialog }: { dialog: Dialog<Asked> }) {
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
      <table className={table.table} aria-label="Backups of Snapkeep's database">
        <thead>
          <tr>
            <th>Destination</th>
            <th>Latest backup</th>
            <th>To restore it, you need</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((destination) => (
            <Row key={destination.id} destination={destination} dialog={dialog} />
          ))}
        </tbody>
      </table>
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

function Row({ destination, dialog }: { destination: Destination; dialog: Dialog<Asked> }) {
  const { name, fixed, backup, databaseUse } = destination;
  const why = reasons[databaseUse];
  return (
    <>
      <tr>
        <th scope="row">
          <b className="med">{name}</b>
        </th>
        <td data-label="Latest backup">
          {backup === null ? <span className="t3">off</span> : <Latest backup={backup} />}
        </td>
        <td data-label={backup === null ? undefined : "To restore it, you need"}>
          {backup !== null && needsWords[backup.needs]}
          {backup?.needs === "key" && fixed === null && (
            <>
              {" "}
              <Button size="xs" onClick={() => dialog.open({ act: "encrypt", destination })}>
                Encrypt…
              </Button>
            </>
          )}
        </td>
      </tr>
      {why !== null && (
        <tr className={table.more}>
          <td colSpan={3} className={table.whole}>
            <div className={css.more}>
              <span className={isUndecided(destination) ? "c-warn" : "t2"}>{why}</span>
              <Button
                size="xs"
                aria-label={`Decide whether ${name} gets the database`}
                onClick={() => dialog.open({ act: "database", destination })}
              >
                Decide…
              </Button>
            </div>
          </td>
        </tr>
      )}
    </>
  );
}

function Latest({ backup: { lastAt, fault } }: { backup: Backup }) {
  const time = lastAt === null ? null : <Utc at={lastAt} as="short" />;
  if (fault !== null)
    return (
      <>
        <StateText state="failed" word={time ?? "none yet"} />
        <small>{fault}</small>
      </>
    );
  return time === null ? <span className="t3">none yet</span> : <StateText state="stored" word={time} />;
}
