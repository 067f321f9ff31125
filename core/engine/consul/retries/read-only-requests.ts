import { z } from "zod";
import type { ConsulChangeRequest } from "../client-types.ts";
import { parseJsonBody } from "../responses/response-bodies.ts";

const readsOfKeys = z.array(z.strictObject({ KV: z.object({ Verb: z.string().startsWith("get") }) }));

/** Whether a request with a body only reads: a permission check, or a transaction that only gets keys. */
export function isReadOnlyRequest(path: string, { body }: ConsulChangeRequest): boolean {
  const [route] = path.split("?");
  if (route === "/v1/internal/acl/authorize") return true;
  return route === "/v1/txn" && readsOfKeys.safeParse(parseJsonBody(String(body))).success;
}
