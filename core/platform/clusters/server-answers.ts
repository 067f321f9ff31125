import {
  type ConsulClient,
  describeNetworkFault,
  RateLimitError,
  readServerStatus,
  type ServerStatus,
  statusTimeoutMs,
} from "#core/engine/consul/index.ts";
import { type AppError, toAppError } from "#core/kernel/errors.ts";
import type { ServerAnswer } from "./contract.ts";

/** The API leaves out `status`. */
type AskedServer = ServerAnswer & { status?: ServerStatus };

/**
 * Asks each server of a datacenter separately. Consul forwards a request for another datacenter to any server there, so
 * this only works for the datacenter of the addresses. For another one, the result has one line for the forwarded
 * request.
 */
export async function readServerStatuses(
  client: ConsulClient,
  datacenter: string,
  nowMs: number,
): Promise<{ servers: AskedServer[]; askedAt: string }> {
  const inUse = client.addresses.filter((address) => client.listAddressesInOrder().includes(address));
  const serverAnswers = await Promise.all(
    inUse.map((address) => readStatusAtAddress(client, address, datacenter)),
  );
  const peers = [...new Set(serverAnswers.flatMap(({ status }) => status?.peers ?? []))];
  const answeredAddresses = new Set(
    serverAnswers.map((answer) => answer.serverAddress).filter((address) => address !== null),
  );
  // Raft peers without a known HTTP address. They exist, but their state is unknown.
  const unasked = peers
    .filter(
      (peer) =>
        !answeredAddresses.has(peer) &&
        serverAnswers.every(
          (answer) => answer.answers || extractHost(answer.httpAddress) !== extractHost(peer),
        ),
    )
    .map(
      (peer): ServerAnswer => ({
        httpAddress: null,
        serverAddress: peer,
        answers: false,
        answerText: "no HTTP address known",
        index: null,
        knownLeader: null,
        lastContactMs: null,
      }),
    );
  const unaskedPeers = serverAnswers.some((answer) => !answer.answers) ? [] : unasked;
  return { servers: [...serverAnswers, ...unaskedPeers], askedAt: new Date(nowMs).toISOString() };
}

async function readStatusAtAddress(
  client: ConsulClient,
  address: string,
  datacenter: string,
): Promise<AskedServer> {
  const base = {
    httpAddress: address,
    serverAddress: null,
    index: null,
    knownLeader: null,
    lastContactMs: null,
  };
  try {
    const getJsonFromAddress = (path: string) =>
      client.getJsonWithStaleness(path, { address, timeoutMs: statusTimeoutMs });
    const status = await readServerStatus(getJsonFromAddress, datacenter);
    const { server, isRestarted, hasLeader, lastContactMs } = status;
    // Without its own raft statistics, the address can also be a client that forwards to such a server.
    const restartedText =
      server === null
        ? "a restarted server answers here, and waits for a leader"
        : "restarted, waiting for a leader";
    return {
      ...base,
      serverAddress: server?.address ?? null,
      answers: true,
      answerText: isRestarted ? restartedText : "yes",
      index: server?.index ?? null,
      knownLeader: hasLeader,
      lastContactMs,
      ...(isRestarted && { isRestarted }),
      status,
    };
  } catch (error) {
    return {
      ...base,
      answers: error instanceof RateLimitError,
      answerText: describeFailureBriefly(toAppError(error)),
    };
  }
}

function describeFailureBriefly(failure: AppError): string {
  if (failure.code === "consul_unreachable" && failure.cause !== undefined)
    return describeNetworkFault(failure.cause);
  return failure.userMessage;
}

function extractHost(address: string | null): string {
  return (address ?? "").replace(/^[a-z]+:\/\//i, "").replace(/:\d+$/, "");
}
