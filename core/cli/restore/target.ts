import {
  type ConsulClient,
  createConsulClient,
  describeFirstTokenHelp,
  findWriteRestriction,
  followConnectionFromEnv,
  type ReportedPrimary,
  readAgentSelf,
  readHasPermission,
  readLeader,
  tokenHelp,
  tryReadPrimaryIfSecondary,
} from "#core/engine/consul/index.ts";
import { type Env, readEnv } from "#core/kernel/env.ts";
import { AppError, isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { assertRoutedToDatacenter, readAnsweringServers } from "#core/platform/clusters/index.ts";
import { UsageError } from "../exit.ts";
import { readEnvOrThrowUsage } from "../sources/archive-file.ts";

/** The default of Consul's own command line. */
const defaultAddress = "http://127.0.0.1:8500";

export type RestoreTarget = {
  readonly client: ConsulClient;
  readonly datacenter: string;
  /** The address in Consul's variables. */
  readonly address: string;
  readonly hasToken: boolean;
  readonly leader: string;
  /** The version of the connected agent. */
  readonly version: string;
  /** The datacenter that replicates ACLs and config entries to it. */
  readonly primary: ReportedPrimary;
  /** The raft index of that agent, if it is a server of this datacenter. */
  readonly appliedIndex: number | null;
  readonly timeouts: { readonly firstByteMs: number; readonly idleMs: number; readonly settleMs: number };
};

/**
 * Connects to the Consul in CONSUL_HTTP_ADDR and the other variables, and checks that the datacenter has a leader.
 * @throws UsageError for an invalid variable; AppError in Consul's words
 */
export async function connectAndCheckRestoreTarget(
  dcName: string | null,
  { isRestoring = true } = {},
): Promise<RestoreTarget> {
  const { env, client, hasToken } = connectFromEnv();
  const address = client.addresses[0] ?? "";
  const agent = await readAgentSelf(client).catch(async (error) =>
    Promise.reject(await explainDenial(error, client, hasToken)),
  );
  const datacenter = dcName ?? agent.datacenter;
  const leader = await readLeader(client, datacenter);
  if (leader === null) throw new AppError("consul_no_leader", noLeaderText);
  if (agent.datacenter !== datacenter)
    await assertRoutedToDatacenter(
      { client, address, datacenter },
      await readAnsweringServers({ client, datacenter }),
    );
  else if (isRestoring) await assertMayRestore(client);
  if (isRestoring) await assertAcceptsWrites(client, datacenter);
  const isServer = agent.server && agent.datacenter === datacenter;
  return {
    client,
    datacenter,
    address,
    hasToken,
    leader,
    version: agent.version,
    primary: await tryReadPrimaryIfSecondary(client, datacenter),
    appliedIndex: isServer ? agent.appliedIndex : null,
    timeouts: {
      firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS,
      idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS,
      settleMs: env.SNAPKEEP_RESTORE_SETTLE_MS,
    },
  };
}

const noLeaderText =
  "No cluster leader. Consul can't restore without one. Start enough of its servers to elect a leader first.";

/** Checked in advance, because after the first byte a refusal proves nothing. */
async function assertMayRestore(client: ConsulClient): Promise<void> {
  const isAllowed = await readHasPermission(client, { resource: "acl", access: "write" }).catch(
    nullIfExpected,
  );
  if (isAllowed === false) throw new AppError("consul_denied", `Permission denied. ${tokenHelp}`);
}

async function assertAcceptsWrites(client: ConsulClient, datacenter: string): Promise<void> {
  const restriction = await findWriteRestriction(client, { datacenter });
  if (restriction !== null)
    throw new AppError("consul_error", `${restriction.title}. ${restriction.detail} ${restriction.todo}`);
}

/** Adds what the token needs. Consul before 1.12 only says that it denies the request. */
async function explainDenial(error: unknown, client: ConsulClient, hasToken: boolean): Promise<unknown> {
  if (!isAppError(error, "consul_denied")) return error;
  const help = hasToken
    ? `${tokenHelp} It also needs agent:read.`
    : `ACLs are enabled, but no token is set. Set CONSUL_HTTP_TOKEN to a management token. ${ensureFullStop(describeFirstTokenHelp(await tryReadPrimaryIfSecondary(client, "")))}`;
  const userMessage = `${ensureFullStop(error.userMessage)} ${help}`;
  return new AppError(error.code, userMessage, { cause: error });
}

function connectFromEnv(): { env: Env; client: ConsulClient; hasToken: boolean } {
  const env = readEnvOrThrowUsage(readEnv);
  try {
    const connection = followConnectionFromEnv({
      ...env,
      CONSUL_HTTP_ADDR: env.CONSUL_HTTP_ADDR ?? defaultAddress,
    });
    if (connection === null) throw new Error("an address was given");
    // The user of the command line can connect to everything that this host can reach.
    return {
      env,
      client: createConsulClient(connection.read, createTargetPolicy(true)),
      hasToken: connection.read().token !== null,
    };
  } catch (error) {
    throw isAppError(error) ? new UsageError(error.userMessage) : error;
  }
}
