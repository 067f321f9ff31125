import { AppError, nullIfExpected } from "#core/kernel/errors.ts";
import type { ConsulAddress } from "./address.ts";
import { consulSays } from "./consul-texts.ts";
import { type AskAddress, readServerStatus, restartedText } from "./server-status.ts";

/**
 * Orders the addresses for a stale snapshot. Without a leader, the servers don't catch up with each other, so the one
 * with the highest raft index comes first.
 */
export async function newestFirst(
  addresses: ConsulAddress[],
  askAt: (address: ConsulAddress) => AskAddress,
  datacenter: string,
): Promise<ConsulAddress[]> {
  const [first, second] = addresses;
  if (first === undefined || second === undefined) return addresses;
  const leader = await askAt(first)(`/v1/status/leader?dc=${encodeURIComponent(datacenter)}`).catch(
    nullIfExpected,
  );
  if (leader?.json) return addresses;
  const ranked = await Promise.all(
    addresses.map(async (address) => {
      const status = await readServerStatus(askAt(address), datacenter).catch(nullIfExpected);
      return { address, index: status === null ? -1 : (status.server?.index ?? 0) };
    }),
  );
  return ranked.sort((a, b) => b.index - a.index).map(({ address }) => address);
}

/** Whether a refusal is only about the server that gave it. In stale mode, each server checks the token against its own data. */
export const isAboutOneServer = (failure: AppError, isStale: boolean): boolean =>
  consulSays("noSnapshotYet", failure) || (isStale && failure.code === "consul_denied");

/** If a restarted server refuses a stale snapshot, neither another token nor another attempt helps. */
export async function explainRestart(
  failure: AppError,
  ask: AskAddress,
  datacenter: string,
): Promise<AppError> {
  const status = await readServerStatus(ask, datacenter).catch(nullIfExpected);
  if (!status?.isRestarted) return failure;
  return new AppError({ code: "consul_error", userMessage: restartedText, retryable: true, cause: failure });
}
