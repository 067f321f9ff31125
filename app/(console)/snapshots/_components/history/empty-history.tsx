"use client";

import { IconCamera, IconUpload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { NoCluster } from "#app/_ui/clusters/no-cluster.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { isSameScope } from "#core/kernel/operations/scope.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { describeLeader } from "#core/platform/clusters/names.ts";
import { buildConsulSaveCommand } from "../../_lib/commands.ts";
import { openTakeDialog } from "../../_lib/take-store.ts";
import { openUploadDialog } from "../../_lib/upload-store.ts";
import classes from "./empty-history.module.css";

/** Explains what it means to have no snapshots, and how to take the first. */
export function EmptyHistory() {
  const { data } = useQuery(datacentersQuery);
  if (data === undefined) {
    return (
      <Panel aria-busy="true">
        <SkeletonList height={42} />
      </Panel>
    );
  }
  const first = data.datacenters.find((dc) => dc.state === "ok") ?? data.datacenters[0];
  if (!first) return <NoCluster />;
  return (
    <>
      <Panel>
        <Empty
          title={
            data.datacenters.length === 1
              ? `No snapshot of ${formatDatacenterLabel(first)} yet`
              : "No snapshots yet"
          }
          actions={<Actions />}
          command={<Command health={first} />}
        >
          {explainNoSnapshots(data.datacenters)}
        </Empty>
      </Panel>
      <Checklist health={first} />
    </>
  );
}

function explainNoSnapshots(datacenters: readonly DatacenterHealth[]): string {
  const [only, second] = datacenters;
  const who =
    only && !second ? formatDatacenterLabel(only) : `none of your ${datacenters.length} datacenters`;
  const verb = second ? "can be restored" : "can't be restored";
  return `Without a snapshot, ${who} ${verb}. Taking a snapshot doesn't change anything in Consul.`;
}

function Actions() {
  return (
    <>
      <GuardedButton
        permission="snapshot.take"
        variant="primary"
        leftSection={<IconCamera aria-hidden />}
        onClick={() => openTakeDialog()}
      >
        Take first snapshot
      </GuardedButton>
      <GuardedButton
        permission="snapshot.upload"
        leftSection={<IconUpload aria-hidden />}
        onClick={openUploadDialog}
      >
        Upload an archive
      </GuardedButton>
    </>
  );
}

function Command({ health }: { health: DatacenterHealth }) {
  const { data } = useQuery(clustersQuery);
  const cluster = data?.clusters.find((candidate) => candidate.id === health.clusterId);
  const command = buildConsulSaveCommand({
    address: cluster?.addresses[0] ?? null,
    datacenter: health.datacenter,
    stale: false,
    ownCa: cluster !== undefined && cluster.caPem !== "",
  });
  return <CliStrip command={command} />;
}

function Checklist({ health }: { health: DatacenterHealth }) {
  const connected = health.state === "ok";
  const { data } = useQuery(schedulesQuery);
  const scheduled = data?.places.some((dc) => isSameScope(dc, health) && dc.nextAt !== null);
  const done = [connected, scheduled].filter(Boolean).length;
  return (
    <Panel aria-label="Get started">
      <PanelHeader title="Get started" actions={<span className="t3 fs12">{done} of 3 done</span>} />
      <ul>
        <Step done={connected} title="Cluster connected" why={describeConnection(health)}>
          {!connected && (
            <Link className="link fs12" href="/clusters">
              Check
            </Link>
          )}
        </Step>
        <Step done={false} title="First verified snapshot" why="proves that the ACL token can take snapshots">
          <TakeLink health={health} />
        </Step>
        <Step done={scheduled ?? false} title="Schedule" why="takes snapshots automatically">
          {scheduled === false && (
            <Link className="link fs12" href={buildScheduleSettingsHref("add", "schedule")}>
              Add schedule
            </Link>
          )}
        </Step>
      </ul>
    </Panel>
  );
}

function TakeLink({ health }: { health: DatacenterHealth }) {
  const can = useCan("snapshot.take", health);
  if (!can.allowed) return <span className="t3 fs12">{can.reason}</span>;
  return (
    <button type="button" className="link fs12" onClick={() => openTakeDialog()}>
      Take
    </button>
  );
}

function describeConnection(dc: DatacenterHealth): string {
  if (dc.state !== "ok") return dc.problem ?? `${dc.clusterName} is unreachable`;
  const servers =
    dc.serversTotal === null ? "" : `, ${dc.serversHealthy ?? "?"} of ${dc.serversTotal} servers healthy`;
  return `${dc.clusterName}, leader ${describeLeader(dc) ?? "known"}${servers}`;
}

function Step({
  done,
  title,
  why,
  children,
}: {
  done: boolean;
  title: string;
  why: string;
  children?: ReactNode;
}) {
  return (
    <li className={classes.step}>
      <StateText state={done ? "done" : "todo"} />
      <div className={classes.words}>
        <span className="med">{title}</span> <span className="t3 fs12">{why}</span>
      </div>
      {children}
    </li>
  );
}
