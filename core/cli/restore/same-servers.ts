import { areDisjointServerIds, type RaftServerIds, toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { OtherServersError, readAnsweringServers } from "#core/platform/clusters/index.ts";
import type { RestoreTarget } from "./target.ts";

export const readTargetServerIds = async ({ client, datacenter }: RestoreTarget): Promise<RaftServerIds> =>
  toServerIds(await readAnsweringServers({ client, datacenter }));

/**
 * The question before a restore can stay open for hours. The command knows no other cluster, so only the IDs count.
 * @throws AppError `conflict` unless the checks, the safety snapshot and the address can have the same servers.
 */
export async function assertTargetServersUnchanged(
  target: RestoreTarget,
  checkedIds: RaftServerIds,
  safetyIds: RaftServerIds = [],
): Promise<void> {
  const lists = [checkedIds, safetyIds, await readTargetServerIds(target)];
  if (lists.some((first) => lists.some((second) => areDisjointServerIds(first, second))))
    throw new OtherServersError("run the command again");
}
