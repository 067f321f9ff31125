import { type ConsulClient, findWriteRestriction } from "#core/engine/consul/index.ts";
import { findServiceAddressWarning } from "#core/platform/clusters/index.ts";
import { createPreflightBlocker, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

/** Whether the restore can change where the target's addresses lead. */
export function checkServiceAddresses(addresses: readonly string[]): PreflightCheckResult[] {
  const texts = findServiceAddressWarning(addresses);
  if (texts === null) return [];
  const { title, detail, todo } = texts;
  const accept = "Snapkeep may not reach these servers to check or roll back the restore";
  return [createPreflightWarning("address", title, { reason: "service name", detail, todo, accept })];
}

/** A blocker if the agent that would get the archive refuses all writes. */
export async function checkWriteRestriction(
  client: ConsulClient,
  datacenter: string,
  token: string | undefined,
): Promise<PreflightCheckResult[]> {
  const texts = await findWriteRestriction(client, { datacenter, token });
  return texts === null ? [] : [createPreflightBlocker("writes", texts.title, texts)];
}

/** It doesn't name the other cluster, which the reader's roles may hide. */
export const createSharedServersWarning = (targetName: string, leader: string | null): PreflightCheckResult =>
  createPreflightWarning("shared_servers", "The target's servers also belong to another connected cluster", {
    reason: "shared",
    detail: `The addresses of ${targetName} and of another cluster lead to the same servers, whose leader is ${leader}. The restore replaces the data on these servers.`,
    todo: "Check the addresses of your clusters first.",
    accept: `I want to replace the data on the servers whose leader is ${leader}`,
  });
