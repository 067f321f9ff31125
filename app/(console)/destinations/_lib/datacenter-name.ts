import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";

type NamedScope = { clusterId: string | null; clusterName: string; datacenter: string | null };

export const formatDatacenterOrUploads = ({ datacenter, ...cluster }: NamedScope): string =>
  datacenter === null ? "Uploaded archives" : formatDatacenterLabel({ ...cluster, datacenter });
