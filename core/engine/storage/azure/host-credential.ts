import {
  EnvironmentCredential,
  ManagedIdentityCredential,
  type TokenCredential,
  WorkloadIdentityCredential,
} from "@azure/identity";

/**
 * The environment selects exactly one identity. The library's default would try others after a mistake, and run
 * programs such as `az` to act as the user who has signed in there.
 */
export function createHostCredential(env: NodeJS.ProcessEnv): TokenCredential {
  // Otherwise, the library asks Microsoft's public cloud about an AZURE_AUTHORITY_HOST that it doesn't know.
  const options = { disableInstanceDiscovery: true };
  if (env.AZURE_CLIENT_SECRET || env.AZURE_CLIENT_CERTIFICATE_PATH) return new EnvironmentCredential(options);
  if (env.AZURE_FEDERATED_TOKEN_FILE) return new WorkloadIdentityCredential(options);
  return new ManagedIdentityCredential(env.AZURE_CLIENT_ID ? { clientId: env.AZURE_CLIENT_ID } : {});
}
