import { Agent } from "node:https";
import { createDefaultHttpClient, type HttpClient } from "@azure/core-rest-pipeline";
import {
  EnvironmentCredential,
  ManagedIdentityCredential,
  type TokenCredential,
  WorkloadIdentityCredential,
} from "@azure/identity";
import { loadSecureContext } from "#core/kernel/network/trust.ts";

/**
 * The library gives each request an agent for HTTPS_PROXY, and has no option against that. A proxy could read the
 * host's token, or would fetch that of its own host.
 */
function createDirectClient(): HttpClient {
  const client = createDefaultHttpClient();
  return {
    sendRequest: ({ agent: _, ...request }) =>
      client.sendRequest(
        request.url.startsWith("https:")
          ? { ...request, agent: new Agent({ secureContext: loadSecureContext() }) }
          : request,
      ),
  };
}

/**
 * The environment selects exactly one identity. The library's default would try others after a mistake, and run
 * programs such as `az` to act as the user who has signed in there.
 */
export function createHostCredential(env: NodeJS.ProcessEnv): TokenCredential {
  const httpClient = createDirectClient();
  // Otherwise, the library asks Microsoft's public cloud about an AZURE_AUTHORITY_HOST that it doesn't know.
  const options = { httpClient, disableInstanceDiscovery: true };
  if (env.AZURE_CLIENT_SECRET || env.AZURE_CLIENT_CERTIFICATE_PATH) return new EnvironmentCredential(options);
  if (env.AZURE_FEDERATED_TOKEN_FILE) return new WorkloadIdentityCredential(options);
  return new ManagedIdentityCredential(
    env.AZURE_CLIENT_ID ? { httpClient, clientId: env.AZURE_CLIENT_ID } : { httpClient },
  );
}
