"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { RetentionList } from "#core/backup/retention/contract.ts";
import { toScopeKey } from "#core/kernel/scope.ts";
import { pluralize } from "#core/kernel/words.ts";
import { retentionsQuery } from "../queries.ts";
import css from "./retention.module.css";

type Run = NonNullable<RetentionList["places"][number]["lastRun"]>;

/** The last retention run of each datacenter: what it deleted and kept, and why. */
export function LastRetentionPanel() {
  const { data } = useQuery(retentionsQuery);
  const datacenters =
    data?.places.filter(({ retentionId, lastRun }) => retentionId !== null || lastRun !== null) ?? [];
  if (datacenters.length === 0) return null;
  return (
    <Panel>
      <PanelHeader title="Last retention run" />
      <ul className={`lines ${css.runs}`} aria-label="Deleted by retention">
        {datacenters.map(({ clusterId, clusterName, datacenter, lastRun }) => (
          <li key={toScopeKey({ clusterId, datacenter })}>
            <b className="med">{formatDatacenterLabel({ clusterId, clusterName, datacenter })}</b>
            {lastRun === null ? <span className="t3">no runs yet</span> : <Last run={lastRun} />}
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function Last({ run: { at, deleted, freedBytes, kept, text } }: { run: Run }) {
  return (
    <>
      <span className="tn">
        <Time at={at} as="short" />
      </span>
      <span>
        {deleted === 0
          ? "Nothing was deleted."
          : `Deleted ${pluralize(deleted, "snapshot")} (${formatBytes(freedBytes)}).`}
      </span>
      <span className="t3">Kept {pluralize(kept, "snapshot")}.</span>
      {text !== null && <span className="t2">{text}</span>}
    </>
  );
}
