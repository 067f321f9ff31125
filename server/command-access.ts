import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Env } from "#core/kernel/env.ts";
import { toReachableAddress, writeCommandAccess } from "#core/kernel/settings/command-access.ts";
import { formatOwnAddress, type Runtime } from "#core/runtime/index.ts";

/** Tells commands on this host how to reach the server. It also starts if a full disk prevents that. */
export function writeCliAddressAndToken(runtime: Runtime, server: Server, env: Env): void {
  const { port } = server.address() as AddressInfo;
  const address = toReachableAddress(formatOwnAddress({ ...env, SNAPKEEP_PORT: port }));
  try {
    writeCommandAccess(runtime.dataFolder, { address, token: runtime.commandToken });
  } catch (error) {
    runtime.log.warn({ err: error }, "snapkeep take and list need an API token until the next start");
  }
}
