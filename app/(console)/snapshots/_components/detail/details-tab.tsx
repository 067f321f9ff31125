"use client";

import { IconCrown } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { isArchiveExpected } from "#app/_client/shared-data/snapshot-state.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { toCopyBadge } from "#app/_ui/status/copy-state.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatBytes, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { describeSnapshotSource } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { ContentsPanel, type ContentsUrl } from "#app/(console)/_contents/index.ts";
import { DrillPanel } from "#app/(console)/drills/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { formatConsulHeader } from "../../_lib/headers.ts";
import { snapshotCopiesQuery } from "../../queries.ts";
import { ActivityPanel } from "./activity-panel.tsx";
import { ChecksumsPanel } from "./checksums-panel.tsx";
import classes from "./detail.module.css";
import { SnapshotRequestPanel } from "./request-panel.tsx";
import { describeSnapshotStaleness } from "./staleness-text.ts";
import type { DrillRequest } from "./use-drill-request.ts";

type Props = { row: SnapshotDetail; url: ContentsUrl; drill: DrillRequest };

export function DetailsTab({ row, url, drill }: Props) {
  return (
    <div className={classes.grid}>
      <div className={classes.column}>
        {isArchiveExpected(row) && (
          <DrillPanel row={row} isAsked={drill.isAsked} onAnswered={drill.clearRequest} />
        )}
        {isArchiveExpected(row) && <CopiesPanel id={row.id} />}
        <ActivityPanel id={row.id} />
        <ContentsPanel row={row} onOpen={url.showTable} />
      </div>
      <div className={classes.column}>
        <IdPanel row={row} />
        <ChecksumsPanel row={row} />
        <RaftPanel row={row} />
        <SnapshotRequestPanel row={row} />
        <HeadersPanel row={row} />
      </div>
    </div>
  );
}

function IdPanel({ row }: { row: SnapshotDetail }) {
  const id = (
    <span className={classes.withCopy}>
      <span className="mono">{row.id}</span>
      <CopyButton text={row.id} label="Copy id" />
    </span>
  );
  return (
    <Panel>
      <PanelHeader title="Snapshot" sub={describeSnapshotSource(row)} />
      <FactList
        className={classes.facts}
        facts={[
          { label: "ID", value: id },
          { label: "Consul version", value: row.consulVersion ?? unknownText },
          { label: "Uncompressed size", value: formatBytes(row.stateBytes) },
        ]}
      />
    </Panel>
  );
}

/** Consul's response headers, and what they say about the archive. */
function HeadersPanel({ row }: { row: SnapshotDetail }) {
  const times = useTimeFormatters();
  if (row.responseHeaders.length === 0) return null;
  const facts = row.responseHeaders.map(([name, value], index) => ({
    key: `${index}-${name}`,
    label: <span className="mono">{name}</span>,
    value: formatConsulHeader(name, value),
  }));
  return (
    <Panel>
      <PanelHeader title="Response headers" />
      <FactList className={classes.facts} facts={facts} />
      {isArchiveExpected(row) && row.mode !== "file" && (
        <PanelFooter>{describeSnapshotStaleness(row, times)}</PanelFooter>
      )}
    </Panel>
  );
}

function CopiesPanel({ id }: { id: string }) {
  const { data, error, isPending } = useQuery(snapshotCopiesQuery(id));
  const copies = data?.rows ?? [];
  return (
    <Panel aria-label="Copies" aria-busy={isPending}>
      <PanelHeader
        title="Copies"
        actions={
          copies.length > 0 && (
            <Link className="link" href={`/destinations/copies?snapshot=${id}`}>
              Show copies
            </Link>
          )
        }
      />
      {data === undefined && error !== null && <ErrorNote title="Could not load its copies." error={error} />}
      {data?.rows.length === 0 && (
        <p className={classes.message}>Snapkeep knows of no copy in a destination.</p>
      )}
      <ul className="lines">
        {copies.map((copy) => (
          <li key={copy.id}>
            <span className="grow">
              {copy.destinationName} {copy.isElsewhere && <span className="t3">off-host</span>}
            </span>
            <StateText state={toCopyBadge(copy.state).name} word={toCopyBadge(copy.state).word} />
          </li>
        ))}
      </ul>
    </Panel>
  );
}

/** The raft facts and servers in the archive's meta.json. */
function RaftPanel({ row }: { row: SnapshotDetail }) {
  const { meta } = row;
  if (meta === null) return null;
  return (
    <Panel>
      <PanelHeader title="Raft" actions={<span className="t3 fs12">from meta.json</span>} />
      <FactList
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
