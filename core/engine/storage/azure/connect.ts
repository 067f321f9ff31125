import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import {
  AnonymousCredential,
  ContainerClient,
  newPipeline,
  StorageSharedKeyCredential,
} from "@azure/storage-blob";
import { readCaFile } from "#core/kernel/ca-file.ts";
import { AppError } from "#core/kernel/errors.ts";
import { literalAddress, type TargetPolicy } from "#core/kernel/target-policy.ts";
import type { AzureAccess } from "./access.ts";
import { createHostIdentity } from "./identity.ts";

type ConnectOptions = { targets: TargetPolicy; signal: AbortSignal; caFile: string; usesIdentity: boolean };

const patienceMs = 60_000;

/** @param signal aborts every request, including those that the library makes itself. */
export function connect(
  { endpoint, container, account, accountKey, sas }: AzureAccess,
  { targets, signal, caFile, usesIdentity }: ConnectOptions,
): { client: ContainerClient; close: () => void } {
  const literal = literalAddress(new URL(endpoint).hostname);
  const refusal = literal === null ? null : targets.refusal(literal);
  if (refusal !== null) throw new AppError({ code: "invalid_input", userMessage: `${refusal}.` });
  const credential =
    accountKey === "" ? new AnonymousCredential() : new StorageSharedKeyCredential(account, accountKey);
  const options = {
    retryOptions: { maxTries: 4, retryDelayInMs: 1_000 },
    // The real service never redirects, so a redirect comes from another server.
    redirectOptions: { maxRetries: 0 },
  };
  const pipeline = newPipeline(usesIdentity ? createHostIdentity(endpoint, signal) : credential, options);
  const agent = createAgent(endpoint.startsWith("https:"), targets, readCaFile(caFile));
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

/** Connections to allowed hosts only, with a timeout for stalled transfers. The library itself would wait forever. */
function createAgent(isSecure: boolean, { lookup }: TargetPolicy, ca: string | undefined): HttpAgent {
  const options = { keepAlive: true, maxSockets: 8, lookup, timeout: patienceMs };
  const agent = isSecure
    ? new HttpsAgent(ca === undefined ? options : { ...options, ca })
    : new HttpAgent(options);
  const connectTo = agent.createConnection.bind(agent);
  agent.createConnection = (to, done) => {
    const socket = connectTo(to, done);
    const late = Object.assign(new Error("Nothing came for a minute"), { code: "ETIMEDOUT" });
    socket?.on("timeout", () => socket.destroy(late));
    return socket;
  };
  return agent;
}
