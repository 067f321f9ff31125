import { datacenterLabel } from "#app/_client/datacenter-label.ts";

type NamedScope = { clusterId: string | null; clusterName: string; datacenter: string | null };

export const datacenterName = ({ datacenter, ...cluster }: NamedScope): string =>
  datacenter === null ? "Uploaded archives" : datacenterLabel({ ...cluster, datacenter });
