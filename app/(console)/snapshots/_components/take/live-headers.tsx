"use client";

import { Facts } from "#app/_ui/layout/facts.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { formatConsulHeader } from "../../_lib/headers.ts";
import classes from "./take.module.css";

const shownHeaders = ["X-Consul-Index", "X-Consul-KnownLeader", "X-Consul-LastContact"];

/** Consul's response headers, shown as soon as they arrive. */
export function LiveHeaders({ row }: { row: SnapshotDetail }) {
  if (row.responseHeaders.length === 0) return null;
  const facts = shownHeaders.map((name) => {
    const header = row.responseHeaders.find(([candidate]) => candidate.toLowerCase() === name.toLowerCase());
    return {
      key: name,
      label: <span className="mono">{header?.[0] ?? name}</span>,
      value: <span className="tn">{header ? formatConsulHeader(header[0], header[1]) : unknownText}</span>,
    };
  });
  const leader = {
    key: "Leader",
    label: "Leader",
    value: <span className="mono nowrap">{row.leaderName ?? row.leader ?? unknownText}</span>,
  };
  return (
    <div className={classes.headers}>
      <Facts columns={2} facts={[...facts, leader]} />
    </div>
  );
}
