import { roles } from "#core/platform/access/contract.ts";
import type { LocalRuntime } from "#core/runtime/index.ts";
import { UsageError } from "../exit.ts";
import { findCluster } from "../find-cluster.ts";

type Values = { role?: string | undefined; cluster?: string | undefined; datacenter?: string | undefined };

/** Parses `--role R [--cluster NAME [--datacenter DC]]`. @throws UsageError */
export async function readGrant(local: LocalRuntime, values: Values) {
  const role = roles.find((known) => known === values.role);
  if (role === undefined) throw new UsageError(`--role must be one of ${roles.join(", ")}.`);
  if (values.cluster === undefined) {
    if (values.datacenter !== undefined) throw new UsageError("--datacenter requires --cluster.");
    return { role, clusterId: null, datacenter: null };
  }
  const known = await local.clusters.list();
  const found = findCluster(known, values.cluster);
  if (found === undefined) {
    const names = known.map(({ name }) => name).join(", ");
    throw new UsageError(
      `No cluster named ${values.cluster}. Clusters: ${names === "" ? "none yet" : names}.`,
    );
  }
  return { role, clusterId: found.id, datacenter: values.datacenter ?? null };
}
