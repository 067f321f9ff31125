import { z } from "zod";
import type { ConsulClient } from "#core/engine/consul/index.ts";

const readsOfKeys = z.array(z.strictObject({ KV: z.object({ Verb: z.string().startsWith("get") }) }));

/** Consul takes questions about permissions, and reads of several keys, as requests with a body. */
function onlyReads(...[path, { body }]: Parameters<ConsulClient["change"]>): boolean {
  const [route] = path.split("?");
  if (route === "/v1/internal/acl/authorize") return true;
  return route === "/v1/txn" && readsOfKeys.safeParse(JSON.parse(String(body))).success;
}

/** A client that changes nothing in its cluster. */
export function withoutChanges(client: ConsulClient, refusal: () => Error): ConsulClient {
  return {
    ...client,
    async change(path, wanted) {
      if (!onlyReads(path, wanted)) throw refusal();
      return client.change(path, wanted);
    },
    putSnapshot: () => Promise.reject(refusal()),
  };
}
