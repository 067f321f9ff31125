import { placeName } from "#app/_client/place-name.ts";

type Place = { clusterId: string | null; clusterName: string; datacenter: string | null };

export const datacenterName = ({ datacenter, ...place }: Place): string =>
  datacenter === null ? "Uploaded archives" : placeName({ ...place, datacenter });
