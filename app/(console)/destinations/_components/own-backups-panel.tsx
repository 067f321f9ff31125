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
  const used = data?.destinations.filter(({ enabled }) => enabled) ?? [];
  const backups = used.flatMap(({ backup, ...destination }) =>
    backup === null ? [] : [{ destination: { ...destination, backup }, backup }],
  );
  if (backups.length === 0) return null;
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
          {backups.map(({ destination, backup }) => {
            const { id, name, fixed } = destination;
            return (
              <tr key={id}>
                <th scope="row">
                  <b className="med">{name}</b>
                </th>
                <td data-label="Latest backup">
                  <Latest backup={backup} />
                </td>
                <td data-label="To restore it, you need">
                  {needsWords[backup.needs]}
                  {backup.needs === "key" && fixed === null && (
                    <>
                      {" "}
                      <Button size="xs" onClick={() => dialog.open({ act: "encrypt", destination })}>
                        Encrypt…
                      </Button>
                    </>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </Panel>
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
