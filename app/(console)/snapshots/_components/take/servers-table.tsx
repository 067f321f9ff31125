"use client";

import { Radio } from "@mantine/core";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { lastContactQuietMs } from "#core/backup/snapshots/names.ts";
import type { ServerAnswer } from "#core/platform/clusters/contract.ts";
import classes from "./take.module.css";

type Props = {
  servers: readonly ServerAnswer[];
  picked: ServerAnswer | null;
  onPick: (server: ServerAnswer) => void;
};

const facts: readonly TableColumn<ServerAnswer>[] = [
  { head: "Server", className: "mono", cell: (server) => formatServerAddress(server) },
  {
    head: "Response",
    cell: ({ answers, answerText }) => <StateText state={answers ? "ok" : "failed"} word={answerText} />,
  },
  {
    head: "Raft index",
    numeric: true,
    phone: "hidden",
    cell: ({ index }) => (index === null ? null : formatNumber(index)),
  },
  {
    head: "KnownLeader",
    className: "mono",
    phone: "hidden",
    cell: ({ knownLeader }) => (knownLeader === null ? null : String(knownLeader)),
  },
  { head: "LastContact", numeric: true, cell: renderLastContact },
];

/** Every server of the datacenter with its state. Those that respond can be selected. */
export function ServersTable({ servers, picked, onPick }: Props) {
  const choice: TableColumn<ServerAnswer> = {
    head: "Take from",
    heading: <span className="sr-only">Take from</span>,
    cell: (server) => (
      <Radio
        name="server"
        checked={server === picked}
        disabled={!server.answers || server.isRestarted === true || server.httpAddress === null}
        aria-label={`Take from ${formatServerAddress(server)}`}
        onChange={() => onPick(server)}
      />
    ),
  };
  return (
    <div className={classes.servers}>
      <DataTable
        label="Servers"
        density="compact"
        narrow
        columns={[choice, ...facts]}
        rows={servers}
        rowKey={({ serverAddress, httpAddress }) => `${serverAddress}-${httpAddress}`}
        look={(server) => ({ selected: server === picked })}
      />
    </div>
  );
}

/** An address that responds without a server of its own can be an agent that forwards, even in another datacenter. */
function formatServerAddress({ httpAddress, serverAddress, answers }: ServerAnswer): string {
  if (httpAddress === null) return `${serverAddress} (raft)`;
  return answers && serverAddress === null ? `via ${httpAddress}` : httpAddress;
}

function renderLastContact(server: ServerAnswer) {
  if (server.lastContactMs === null) return null;
  const words = formatDuration(server.lastContactMs);
  if (server.lastContactMs <= lastContactQuietMs) return words;
  return <StateBadge state="stale" word={words} />;
}
