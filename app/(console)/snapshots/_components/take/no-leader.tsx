"use client";

import { Button, Modal } from "@mantine/core";
import { IconCamera, IconCircleX, IconHourglassLow, IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail, SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ServerAnswer, ServerAnswers } from "#core/platform/clusters/contract.ts";
import { closeTakeDialog, getTakeRequest, showTakeProgress } from "../../_lib/take-store.ts";
import { takeSnapshot } from "../../actions.ts";
import { FailureLines } from "../failure-lines.tsx";
import { ServersTable } from "./servers-table.tsx";
import classes from "./take.module.css";
import { useLatestGoodSnapshot } from "./use-last-good.ts";

type Mode = "consistent" | "stale";

/** Polled rarely: each poll asks every server, and unavailable ones answer only after a timeout. */
const serversQuery = (clusterId: string, datacenter: string) => ({
  ...apiQuery<ServerAnswers>(
    "datacenters",
    apiPath`/clusters/${clusterId}/datacenters/${datacenter}/servers`,
    {
      every: false,
    },
  ),
  staleTime: 10_000,
});

/**
 * Without a leader there is no consistent snapshot. Shows the servers that still respond, and the stale snapshot they
 * could provide.
 */
export function NoLeaderPanel({ row }: { row: SnapshotDetail }) {
  const clusterId = row.clusterId ?? "";
  const datacenter = row.datacenter ?? "";
  const servers = useQuery({ ...serversQuery(clusterId, datacenter), enabled: clusterId !== "" });
  const [picked, setPicked] = useState<string | null>(null);
  const lastGood = useLatestGoodSnapshot(clusterId === "" ? null : { clusterId, datacenter });
  const server = chooseServer(servers.data, picked);
  const take = useRetakeSnapshot(row, server?.httpAddress ?? null);
  return (
    <>
      <Head datacenter={formatSnapshotDatacenter(row)} />
      <Modal.Body>
        <div className={`stack ${classes.content}`}>
          <FailureLines row={row} />
          <section aria-labelledby="still-save">
            <h3 id="still-save" className={classes.sectionLabel}>
              Available servers
            </h3>
            {servers.isPending && <SkeletonList rows={3} height={28} />}
            <ErrorNote title="Could not query the servers." error={servers.error} />
            {servers.data && (
              <ServersTable
                servers={servers.data.servers}
                picked={server ?? null}
                onPick={(pickedServer) => setPicked(pickedServer.httpAddress)}
              />
            )}
          </section>
          {server && <StaleSnapshotBenefit server={server} lastGood={lastGood} />}
          {servers.data && !server && <NoSource servers={servers.data.servers} />}
          <ErrorNote title="Could not start the snapshot." error={take.error} />
        </div>
        <Footer
          row={row}
          server={server}
          pending={take.isPending ? take.variables : null}
          onTake={take.mutate}
        />
      </Modal.Body>
    </>
  );
}

function NoSource({ servers }: { servers: readonly ServerAnswer[] }) {
  return servers.some(({ isRestarted }) => isRestarted) ? (
    <Note tone="bad" title="A restarted server gives no snapshot until there is a leader.">
      It still has its data. Copy its data folder before you change anything.
    </Note>
  ) : (
    <Note tone="bad" title="No server is responding.">
      You can't take a snapshot until a server is back. Stored archives are not affected.
    </Note>
  );
}

function Head({ datacenter }: { datacenter: string }) {
  return (
    <Modal.Header role="presentation">
      <div className={classes.alertHead}>
        <Glyph tone="bad" icon={IconCircleX} />
        <div className="grow">
          <Modal.Title component="h2">No cluster leader in {datacenter}</Modal.Title>
          <div className="t2 fs12">Consul could not take a consistent snapshot. Nothing was stored.</div>
        </div>
      </div>
      <Modal.CloseButton aria-label="Close" />
    </Modal.Header>
  );
}

type FooterProps = {
  row: SnapshotDetail;
  server: ServerAnswer | undefined;
  pending: Mode | null;
  onTake: (mode: Mode) => void;
};

function Footer({ row, server, pending, onTake }: FooterProps) {
  const can = useCan("snapshot.take", row);
  return (
    <ModalFooter
      hint={
        <Button
          leftSection={<IconRefresh aria-hidden />}
          loading={pending === "consistent"}
          disabled={!can.allowed}
          title={can.allowed ? undefined : can.reason}
          onClick={() => onTake("consistent")}
        >
          Retry in consistent mode
        </Button>
      }
    >
      <Button variant="ghost" onClick={closeTakeDialog} data-autofocus>
        Close
      </Button>
      <Button
        variant="primary"
        leftSection={<IconCamera aria-hidden />}
        disabled={!server || !can.allowed}
        title={can.allowed ? undefined : can.reason}
        loading={pending === "stale"}
        onClick={() => onTake("stale")}
      >
        {server ? `Take stale snapshot from ${formatServerHost(server)}` : "Take stale snapshot"}
      </Button>
    </ModalFooter>
  );
}

/** Takes the snapshot again with the same request; a stale one from the selected server. */
function useRetakeSnapshot(row: SnapshotDetail, address: string | null) {
  const request = getTakeRequest(row);
  return useActionAndRefresh(
    (mode: Mode) =>
      takeSnapshot({
        ...request,
        clusterId: row.clusterId ?? "",
        datacenter: row.datacenter ?? "",
        mode,
        ...(mode === "stale" && address !== null ? { address } : {}),
      }),
    ({ id }) => showTakeProgress(id, request),
  );
}

/** The selected server, or else the most current one. */
function chooseServer(answers: ServerAnswers | undefined, picked: string | null): ServerAnswer | undefined {
  const usable =
    answers?.servers.filter(
      (server) => server.answers && !server.isRestarted && server.httpAddress !== null,
    ) ?? [];
  return usable.find((candidate) => candidate.httpAddress === picked) ?? findMostCurrentServer(usable);
}

/** Compares the possible stale snapshot with the last good one. */
function StaleSnapshotBenefit({
  server,
  lastGood,
}: {
  server: ServerAnswer;
  lastGood: SnapshotRow | null | undefined;
}) {
  const times = useTimeFormatters();
  const entriesAhead =
    lastGood?.raftIndex == null || server.index === null ? null : server.index - lastGood.raftIndex;
  const contact =
    server.lastContactMs === null
      ? ""
      : ` This server's last contact with a leader was ${formatDuration(server.lastContactMs)} ago.`;
  return (
    <Note tone="warn" icon={IconHourglassLow} title={describeStaleSnapshotBenefit(lastGood, entriesAhead)}>
      {lastGood != null && entriesAhead !== null && entriesAhead > 0
        ? `It has ${formatCountWithNoun(entriesAhead, "more raft entry", "more raft entries")} than the ${times.exact(lastGood.takenAt)} snapshot. `
        : ""}
      Writes that never reached this server will be missing.{contact} The snapshot is kept and marked Stale.
    </Note>
  );
}

function describeStaleSnapshotBenefit(
  lastGood: SnapshotRow | null | undefined,
  entriesAhead: number | null,
): string {
  if (lastGood === null) return "This datacenter has no good snapshot yet.";
  if (entriesAhead === null) return "It is unknown whether this would be newer than your last good snapshot.";
  if (entriesAhead > 0) return "A stale snapshot would still be newer than your last good snapshot.";
  return "This server has no data that is newer than your last good snapshot.";
}

/** The server with the highest index, or the first of several. */
function findMostCurrentServer(servers: readonly ServerAnswer[]): ServerAnswer | undefined {
  return servers.reduce<ServerAnswer | undefined>(
    (best, server) => (best === undefined || (server.index ?? -1) > (best.index ?? -1) ? server : best),
    undefined,
  );
}

function formatServerHost(server: ServerAnswer): string {
  const address = server.serverAddress ?? server.httpAddress ?? "";
  return address.replace(/^https?:\/\//, "").replace(/:\d+$/, "");
}
