/** A restore or a preflight in the audit log: `dc1 in prod-us from s-7f3k…`. */
export const formatRestoreLabel = (aim: {
  snapshotId: string;
  datacenter: string;
  clusterName: string;
}): string => `${aim.datacenter} in ${aim.clusterName} from ${aim.snapshotId}`;
