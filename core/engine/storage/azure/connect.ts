import {
  AnonymousCredential,
  ContainerClient,
  newPipeline,
  StorageSharedKeyCredential,
} from "@azure/storage-blob";
import { AppError } from "#core/kernel/errors.ts";
import { readCaFile } from "#core/kernel/network/ca-file.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { createHttpAgent } from "../http-agent.ts";
import type { AzureAccess } from "./access.ts";
import { createHostIdentity } from "./identity.ts";

type ConnectOptions = { targets: TargetPolicy; signal: AbortSignal; caFile: string; usesIdentity: boolean };

const patienceMs = 60_000;

/** @param signal aborts every request, including those that the library makes itself. */
export function createAzureContainerClient(
  { endpoint, container, account, accountKey, sas }: AzureAccess,
  { targets, signal, caFile, usesIdentity }: ConnectOptions,
): { client: ContainerClient; close: () => void } {
  const literal = parseIpLiteral(new URL(endpoint).hostname);
  const refusal = literal === null ? null : targets.findRefusalReason(literal);
  if (refusal !== null) throw new AppError("invalid_input", `${refusal}.`);
  const credential =
    accountKey === "" ? new AnonymousCredential() : new StorageSharedKeyCredential(account, accountKey);
  const options = {
    retryOptions: { maxTries: 4, retryDelayInMs: 1_000 },
    // The real service never redirects, so a redirect comes from another server.
    redirectOptions: { maxRetries: 0 },
  };
  const pipeline = newPipeline(usesIdentity ? createHostIdentity(endpoint, signal) : credential, options);
  const protocol = endpoint.startsWith("https:") ? "https:" : "http:";
  // The library itself would wait forever for a stalled transfer.
  const agent = createHttpAgent(protocol, { targets, ca: readCaFile(caFile), idleMs: patienceMs });
  pipeline.factories.push({
    create: (next) => ({
      sendRequest(request) {
        request.agent = agent;
        request.abortSignal = signal;
        return next.sendRequest(request);
      },
    }),
  });
  const client = new ContainerClient(`${endpoint}/${container}${sas === "" ? "" : `?${sas}`}`, pipeline);
  return { client, close: () => agent.destroy() };
}
