import { z } from "zod";
import type { ConsulClient } from "./client.ts";
import { isRateLimited, waitOutRateLimit } from "./rate-limit.ts";

export type Right = {
  Resource: "acl" | "intention" | "key" | "node" | "operator" | "query" | "service" | "session";
  Access: "read" | "write";
  Segment?: string;
};

/** Consul refuses more questions at once. */
const questionsMax = 64;
const answersSchema = z.array(z.object({ Allow: z.boolean() }));

/**
 * Whether a token has each of these permissions in that datacenter. Another datacenter can resolve the same token
 * differently, and doesn't know local tokens.
 * @returns null if this Consul can't tell, for example without ACLs.
 */
export async function readRights(
  client: ConsulClient,
  where: { datacenter: string; token: string | undefined },
  rights: readonly Right[],
): Promise<boolean[] | null> {
  const path = `/v1/internal/acl/authorize?dc=${encodeURIComponent(where.datacenter)}`;
  const allowed: boolean[] = [];
  for (let from = 0; from < rights.length; from += questionsMax) {
    const batch = rights.slice(from, from + questionsMax);
    const body = JSON.stringify(batch);
    const ask = () => client.change(path, { method: "POST", body, token: where.token });
    const { status, text } = await waitOutRateLimit(ask, { isRefused: isRateLimited });
    const answers = status === 200 ? answersSchema.safeParse(JSON.parse(text)) : null;
    if (answers?.success !== true || answers.data.length !== batch.length) return null;
    allowed.push(...answers.data.map(({ Allow }) => Allow));
  }
  return allowed;
}
