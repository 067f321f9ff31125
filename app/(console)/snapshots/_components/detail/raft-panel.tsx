"use client";

import { IconCrown } from "@tabler/icons-react";
import { Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import classes from "./detail.module.css";

/** The raft facts and servers in the archive's meta.json. */
export function RaftPanel({ row }: { row: SnapshotDetail }) {
  const { meta } = row;
  if (meta === null) return null;
  return (
    <Panel>
      <PanelHeader title="Raft" actions={<span className="t3 fs12">from meta.json</span>} />
      <Facts
        className={classes.facts}
        facts={[
          {
            label: "Index, term",
            value: <span className="tn">{`${formatNumber(meta.index)}, ${formatNumber(meta.term)}`}</span>,
          },
          {
            label: "Configuration index",
            value: <span className="tn">{formatNumber(meta.configurationIndex)}</span>,
          },
          { label: "Snapshot version", value: meta.version },
          { label: "Raft snapshot", value: <span className="mono">{meta.id}</span> },
        ]}
      />
      <Servers servers={meta.servers} leader={row.leader} leaderName={row.leaderName} />
    </Panel>
  );
}

type ServersProps = { servers: NonNullable<SnapshotDetail["meta"]>["servers"] } & Pick<
  SnapshotDetail,
  "leader" | "leaderName"
>;

function Servers({ servers, leader, leaderName }: ServersProps) {
  return (
    <ul className={`lines ${classes.servers}`} aria-label="Raft servers">
      {servers.map(({ id, address, suffrage }) => (
        <li key={id}>
          <span className="mono">{address}</span> <span className="t2">{suffrage}</span>{" "}
          {address === leader && (
            <Tag>
              <IconCrown size={12} aria-hidden />
              leader {leaderName}
            </Tag>
          )}
          <div className="mono t3">{id}</div>
        </li>
      ))}
    </ul>
  );
}
