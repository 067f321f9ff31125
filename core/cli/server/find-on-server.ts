import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, complain } from "../io.ts";
import { formatTime } from "../numbers.ts";
import { visible } from "../visible-text.ts";
import { chooseDatacenter, type DatacenterFlags } from "./choose-datacenter.ts";
import { connect, requestBytes, type ServerFlags } from "./connect.ts";

/** Finds a snapshot of the running server. @throws UsageError or RequestFailed */
export async function findOnServer(id: string, flags: ServerFlags, io: CommandIo) {
  const api = connect(flags);
  const path = `/snapshots/${encodeURIComponent(id)}`;
  const snapshot = await api<SnapshotDetail>(path);
  return {
    snapshot,
    /** The server checks the permission, and writes the audit entry of a download. */
    async saveTo(file: FileHandle): Promise<{ isIntact: boolean }> {
      const hash = createHash("sha256");
      for await (const chunk of requestBytes(flags, `${path}/archive`)) {
        hash.update(chunk);
        await file.appendFile(chunk);
        io.progress.add(id, chunk.length, snapshot.archiveBytes);
      }
      io.progress.hide();
      return { isIntact: hash.digest("hex") === snapshot.archiveSha256 };
    },
  };
}

export const damagedText = ({ id }: SnapshotDetail): string =>
  `The download of ${visible(id)} doesn't match its checksum. It was damaged on the server or on the way.`;

/** Asks the running server for the latest good snapshot, and tells the user which one that is. */
export async function findLatestId(flags: ServerFlags & DatacenterFlags, io: CommandIo): Promise<string> {
  const api = connect(flags);
  const chosen = chooseDatacenter(await api<DatacenterList>("/datacenters"), flags);
  const otherwise = "Choose an ID with snapkeep list.";
  if (!("datacenter" in chosen))
    throw new UsageError(`Snapkeep knows no datacenter of ${visible(chosen.clusterName)}. ${otherwise}`);
  const { clusterId, clusterName, datacenter } = chosen;
  const name = visible(`${datacenter} in ${clusterName}`);
  const { lastGood, pickedId } = await api<DatacenterPage>(
    `/clusters/${encodeURIComponent(clusterId)}/datacenters/${encodeURIComponent(datacenter)}`,
  );
  if (lastGood === null) throw new UsageError(`Snapkeep has taken no good snapshot of ${name}. ${otherwise}`);
  await complain(
    io,
    `The latest good snapshot of ${name} is ${visible(lastGood.id)}, from ${formatTime(lastGood.takenAt)}.`,
  );
  if (pickedId !== null && pickedId !== lastGood.id)
    await complain(
      io,
      `For a restore, Snapkeep suggests ${visible(pickedId)} instead. The datacenter's page says why.`,
    );
  return lastGood.id;
}
