import { roles } from "#core/platform/access/names.ts";
import type { LocalRuntime } from "#core/runtime/index.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

type Values = {
  role?: string;
  cluster?: string;
  datacenter?: string;
  folder?: string[];
};

/** Parses `--role R [--cluster NAME [--datacenter DC [--folder PATH/]…]]`. @throws UsageError */
export async function resolveGrantFlags(local: LocalRuntime, values: Values, io: CommandIo) {
  const grant = await resolveRoleAndScope(local, values);
  if (grant.datacenter !== null) {
    const names = await local.listDatacenterNames(grant.clusterId);
    // No error, because a script can give a role before the datacenter has joined, or before Snapkeep's first start.
    if (names.length > 0 && !names.includes(grant.datacenter))
      await printToStderr(
        io,
        escapeForTerminal(
          `${values.cluster} has no datacenter named ${grant.datacenter}, so the role allows nothing yet. Datacenters: ${names.join(", ")}.`,
        ),
      );
  }
  return [...new Set(values.folder ?? [undefined])].map((folder) => ({ ...grant, folder }));
}

async function resolveRoleAndScope(local: LocalRuntime, values: Values) {
  const role = roles.find((name) => name === values.role);
  if (role === undefined) throw new UsageError(`--role must be one of ${roles.join(", ")}.`);
  if (values.cluster === undefined) {
    if (values.datacenter !== undefined) throw new UsageError("--datacenter requires --cluster.");
    return { role, clusterId: null, datacenter: null };
  }
  const cluster = await local.clusters.findByNameOrId(values.cluster);
  if (cluster === undefined) {
    const names = (await local.clusters.list()).map(({ name }) => name).join(", ");
    throw new UsageError(
      `No cluster named ${values.cluster}. Clusters: ${names === "" ? "none yet" : names}.`,
    );
  }
  return { role, clusterId: cluster.id, datacenter: values.datacenter ?? null };
}
