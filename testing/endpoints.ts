import type { ApiEndpoint } from "#core/runtime/api/endpoints.ts";
import { startRuntime } from "./runtime.ts";

/** The endpoints of the JSON API, for files that have one test for each. Only a runtime has the operations. */
export async function listEndpoints(): Promise<readonly ApiEndpoint[]> {
  const snapkeep = await startRuntime({ consulAddress: "" });
  await snapkeep.remove();
  return snapkeep.runtime.endpoints;
}
