import {
  assertMayTakeSnapshots,
  type ConsulClient,
  hasConsulErrorText,
  readHasPermission,
  readPrimaryIfSecondary,
  readTokenSelf,
  tokenHelp,
} from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { ConnectionCheck } from "../contract.ts";
import { createConnectionBlocker, createConnectionPass, createConnectionWarning } from "./check.ts";
import type { DeadlineWaiter } from "./deadline.ts";

/** An agent accepts 200 connections from one host, and the saved cluster can be using 160. */
const requestsAtOnce = 24;

/** Whether the token can take and restore snapshots. Consul says so without writing an archive. */
export async function checkToken(client: ConsulClient, hasToken: boolean): Promise<ConnectionCheck> {
  try {
    if ((await readTokenSelf(client)) === null)
      return createConnectionPass(
        "token",
        "ACLs are off",
        "Anyone who can connect to this address can take and restore snapshots.",
      );
    const canWriteAcls = await readHasPermission(client, { resource: "acl", access: "write" });
    if (canWriteAcls === null)
      return createConnectionWarning(
        "token",
        "Could not check the token",
        `${tokenHelp} Take a snapshot to find out.`,
      );
    if (!canWriteAcls)
      return createConnectionBlocker(
        "token",
        "This token can't take snapshots",
        `Permission denied. ${tokenHelp}`,
      );
    return createConnectionWarning(
      "token",
      "Protect this token like a management token",
      "It can take and restore snapshots. Consul requires acl:write for that, so the token can also create any other token.",
    );
  } catch (error) {
    if (isAppError(error, "consul_denied")) {
      if (hasToken && hasConsulErrorText("aclNotFound", error))
        return createConnectionBlocker(
          "token",
          "Unknown token",
          `${ensureFullStop(error.userMessage)} Enter the SecretID of a token, not its AccessorID.`,
        );
      // Without a token, Consul says "not found", which would be misleading.
      return hasToken
        ? createConnectionBlocker(
            "token",
            "This token can't take snapshots",
            `${ensureFullStop(error.userMessage)} ${tokenHelp}`,
          )
        : createConnectionBlocker(
            "token",
            "ACL token required",
            `ACLs are enabled, but no token is set. ${tokenHelp}`,
          );
    }
    return createConnectionWarning("token", "Could not check the token", toAppError(error).userMessage);
  }
}

/** Tries the token in other datacenters than the agent's. Those with the same problem share a warning. */
export async function checkOtherDatacenters(
  client: ConsulClient,
  datacenters: readonly string[],
  awaitInTime: DeadlineWaiter,
): Promise<ConnectionCheck[]> {
  const requests: Promise<unknown>[] = [];
  const results = await Promise.all(
    datacenters.map(async (datacenter, position) => {
      const readTokenDenial = () => explainSnapshotDenial(client, datacenter);
      const request =
        requests[position - requestsAtOnce]?.then(readTokenDenial, readTokenDenial) ?? readTokenDenial();
      requests.push(request);
      const denial = await awaitInTime(request);
      if (denial === null) return [];
      return isAppError(denial)
        ? [{ datacenter, title: "Could not check the token", detail: ensureFullStop(denial.userMessage) }]
        : [{ datacenter, title: "This token can't take snapshots", detail: denial }];
    }),
  );
  return [...Map.groupBy(results.flat(), ({ detail }) => detail)].map(([detail, problems]) =>
    createConnectionWarning(
      "datacenters",
      `${problems[0]?.title} in ${formatAndList(problems.map(({ datacenter }) => datacenter))}`,
      detail,
    ),
  );
}

/** Why a datacenter refuses snapshots with this token, or null. @throws AppError if that is unknown. */
async function explainSnapshotDenial(client: ConsulClient, datacenter: string): Promise<string | null> {
  try {
    await assertMayTakeSnapshots(client, datacenter);
    return null;
  } catch (error) {
    if (!isAppError(error, "consul_denied")) throw error;
    // Consul can forward a request without its local token, so its words don't tell the causes apart.
    const primary = await readPrimaryIfSecondary(client, datacenter).catch(nullIfExpected);
    const replication = primary === null ? "" : `, and check the ACL replication from ${primary.datacenter}`;
    return `Consul rejects it there. Use a global token with acl = "write" in all datacenters${replication}. A local token only works in its own datacenter.`;
  }
}
