import { z } from "zod";
import { type AppError, nullIfExpected } from "#core/kernel/errors.ts";
import type { AddressQuery } from "../cluster/server-status.ts";
import { toConsulResponseError } from "../errors/errors.ts";
import type { ConsulTextResponse } from "../errors/gateway-responses.ts";

/** `/v1/acl/replication`, which needs no token. */
export const replicationSchema = z.object({
  Enabled: z.boolean(),
  SourceDatacenter: z.string(),
  ReplicationType: z.string(),
  LastSuccess: z.string(),
  LastError: z.string(),
});

/** @returns null in the primary datacenter itself. */
export const toPrimaryDatacenterName = ({
  Enabled,
  SourceDatacenter,
}: z.infer<typeof replicationSchema>): string | null =>
  Enabled && SourceDatacenter !== "" ? SourceDatacenter : null;

/**
 * Turns a refusal into an error. Only the primary datacenter is ever bootstrapped. So a secondary asks for a
 * bootstrap whenever it doesn't know a token, and following that advice is never right.
 * @param path that of the refused request.
 */
export async function explainRefusal(
  refusal: ConsulTextResponse,
  queryAddress: AddressQuery,
  path: string,
): Promise<AppError> {
  const endpoint = "/v1/acl/replication";
  const failure = toConsulResponseError(refusal);
  if (failure.reason !== "not_bootstrapped" || path.startsWith(endpoint)) return failure;
  const datacenter = /[?&]dc=([^&]*)/.exec(path)?.[1] ?? "";
  const response = await queryAddress(`${endpoint}?dc=${datacenter}`).catch(nullIfExpected);
  const replication = replicationSchema.safeParse(response?.json).data;
  if (replication === undefined) return failure;
  const primary = toPrimaryDatacenterName(replication);
  const help =
    primary === null
      ? "These servers have no ACL tokens yet, so they may be new and empty. Run consul acl bootstrap, and use that token."
      : `This secondary datacenter doesn't know the token, and needs no bootstrap. Use a global token from ${primary}, and check the ACL replication.`;
  return toConsulResponseError(refusal, help);
}
