import type { AppError } from "#core/kernel/errors.ts";
import type { ConsulAddress } from "./address.ts";
import { type createAddressOrder, moreTelling, noAddress } from "./address-order.ts";
import { bodyBufferBytes, createRefusalReader } from "./answer-bodies.ts";
import type { RestoreRequest, SnapshotAnswer, SnapshotRequest } from "./client-types.ts";
import { fromAnswer } from "./errors.ts";
import type { ConsulAnswer } from "./gateway-answers.ts";
import { freshnessOf, type HeaderPair, pairsOf } from "./headers.ts";
import { isBeforeWork, isNeverSent } from "./no-work.ts";
import { retryIfOvertaken } from "./overtaken.ts";
import { RateLimitError, waitOutRateLimit } from "./rate-limit.ts";
import { type Answer, type createSender, toFailure } from "./sender.ts";

type SnapshotOrRefusal =
  | { snapshot: SnapshotAnswer; refusal?: never }
  | { snapshot?: never; refusal: ConsulAnswer };

/** The two requests to `/v1/snapshot`. One takes a snapshot, and the other restores one. */
export function createSnapshotEndpoint(deps: {
  sender: ReturnType<typeof createSender>;
  rounds: ReturnType<typeof createAddressOrder>;
  /** Whether an address responds within a few seconds. */
  answers: (address: ConsulAddress) => Promise<boolean>;
}) {
  const { sender, rounds, answers } = deps;
  const { refusalIn } = createRefusalReader(sender);
  const snapshotRefusalIn = async (answer: Answer, token: string | undefined): Promise<ConsulAnswer> => ({
    ...(await refusalIn(answer, token)),
    isSnapshot: true,
  });

  async function askEachAddress(wanted: SnapshotRequest): Promise<SnapshotAnswer> {
    const path = `/v1/snapshot?dc=${encodeURIComponent(wanted.datacenter)}${wanted.stale ? "&stale=" : ""}`;
    const askOnce = async (address: ConsulAddress): Promise<SnapshotOrRefusal> => {
      const startedAt = performance.now();
      const answer = await sender.get(address, path, {
        token: wanted.token,
        headersTimeout: wanted.firstByteTimeoutMs,
        bodyTimeout: wanted.idleTimeoutMs,
        highWaterMark: bodyBufferBytes,
        signal: wanted.signal,
      });
      if (answer.statusCode !== 200) return { refusal: await snapshotRefusalIn(answer, wanted.token) };
      const clean = (text: string) => sender.clean(text, wanted.token);
      return { snapshot: toSnapshot(answer, address, path, { startedAt, clean }) };
    };
    let last: AppError | null = null;
    for (const address of wanted.address === undefined ? rounds.inOrder() : rounds.only(wanted.address)) {
      // A snapshot can take Consul half an hour. An address that doesn't respond must not block for that long.
      if (last !== null && !(await answers(address))) continue;
      try {
        const { snapshot, refusal } = await retryIfOvertaken(() => askOnce(address), wanted.signal);
        if (snapshot !== undefined) return snapshot;
        last = moreTelling(last, fromAnswer(refusal));
        if (!isBeforeWork(refusal)) break;
      } catch (error) {
        const failure = toFailure(error, wanted.signal, address.text);
        // Consul may have begun the snapshot, so the rate limit of another address must not repeat it.
        if (last instanceof RateLimitError && !isNeverSent(error)) throw failure;
        last = moreTelling(last, failure);
        if (!isNeverSent(error)) break;
      }
    }
    throw last ?? noAddress();
  }

  return {
    /**
     * `GET /v1/snapshot?dc=`. Resolves with an unread body after Consul responded with 200.
     * @throws AppError in Consul's words for all other responses.
     */
    getSnapshot: (wanted: SnapshotRequest) => waitOutRateLimit(() => askEachAddress(wanted), wanted),

    /**
     * Sends a whole archive to one address with `PUT /v1/snapshot?dc=`. Resolves with every response of Consul. If
     * there was none, rejects with the original error: its meaning depends on how much of the body was sent, which only
     * the caller knows.
     */
    putSnapshot: async (wanted: RestoreRequest, addressText: string): Promise<ConsulAnswer> => {
      const [address] = rounds.only(addressText);
      if (address === undefined) throw noAddress();
      const path = `/v1/snapshot?dc=${encodeURIComponent(wanted.datacenter)}`;
      const answer = await sender.send(address, path, {
        method: "PUT",
        token: wanted.token,
        headers: {
          "content-type": "application/octet-stream",
          "content-length": String(wanted.bytes),
        },
        body: wanted.body,
        // Consul responds only after raft has applied everything, without a time limit. But a server that never
        // responds must not block other operations.
        headersTimeout: wanted.answerTimeoutMs,
        bodyTimeout: wanted.idleTimeoutMs,
        signal: wanted.signal,
      });
      return snapshotRefusalIn(answer, wanted.token);
    },
  };
}

function toSnapshot(
  answer: Answer,
  address: ConsulAddress,
  path: string,
  { startedAt, clean }: { startedAt: number; clean: (text: string) => string },
): SnapshotAnswer {
  // A gateway's cookie gives access to its session, and all users who see the snapshot see its headers.
  const headers = pairsOf(answer).map(([name, value]): HeaderPair => {
    return [name, name.toLowerCase() === "set-cookie" ? "[redacted]" : clean(value)];
  });
  return {
    requestLine: `GET ${address.base}${path}`,
    address: address.text,
    status: answer.statusCode,
    headers,
    ...freshnessOf(headers),
    firstByteMs: Math.round(performance.now() - startedAt),
    body: answer.body,
  };
}
