/** A restore or a preflight in the audit log: `dc1 in prod-us from s-7f3k…`. */
export const formatRestoreLabel = (restore: {
  snapshotId: string;
  datacenter: string;
  clusterName: string;
}): string => `${restore.datacenter} in ${restore.clusterName} from ${restore.snapshotId}`;
