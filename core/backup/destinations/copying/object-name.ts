import { type FileMark, fileMarks, findFileMark } from "#core/kernel/text/file-mark.ts";

/** A cluster or datacenter as a folder's name. */
export const toSafeFolderName = (name: string): string =>
  name.replace(/[^A-Za-z0-9._-]/g, "_").replace(/^\.+/, "_");

/**
 * A readable name, for users who only have the bucket left: `prod/dc1/2026-12-19T18-40-18Z-s-….snap`. A snapshot that
 * nobody should restore as the latest one has a mark after its time.
 */
export function buildCopyObjectName(snapshot: {
  id: string;
  clusterName: string;
  datacenter: string | null;
  takenAt: string;
  state?: string;
  source?: string;
  isDuringLoss?: boolean;
}): string {
  const hasMark = {
    safety: snapshot.source === "safety",
    stale: snapshot.state === "stale",
    loss: snapshot.isDuringLoss,
  };
  const mark = fileMarks.find((name) => hasMark[name]);
  const time = snapshot.takenAt.slice(0, 19).replaceAll(":", "-");
  return `${toSafeFolderName(snapshot.clusterName)}/${toSafeFolderName(snapshot.datacenter ?? "archive")}/${time}Z-${mark === undefined ? "" : `${mark}-`}${snapshot.id}.snap`;
}

/** An upload without a cluster has an empty first part, which a file system drops. */
const copyName =
  /^(?:([\w.-]*)\/)?([\w.-]+)\/(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)-(\d\d)Z-(?:(?:safety|stale|loss)-)?(s-[0-9a-z]{12})\.snap(?:\.age)?$/;

export type CopyName = {
  cluster: string;
  datacenter: string;
  takenAt: Date;
  snapshotId: string;
  mark: FileMark | null;
};

/** Reads the name of a Snapkeep copy, also of another installation. @returns null for other names. */
export function parseCopyName(name: string): CopyName | null {
  const [, cluster = "", datacenter = "", day, hour, minute, second, snapshotId] = copyName.exec(name) ?? [];
  const takenAt = new Date(`${day}T${hour}:${minute}:${second}Z`);
  if (snapshotId === undefined || Number.isNaN(takenAt.getTime())) return null;
  return {
    cluster,
    datacenter,
    takenAt,
    snapshotId,
    mark: findFileMark(name),
  };
}

export const isCopyName = (name: string): boolean => parseCopyName(name) !== null;
