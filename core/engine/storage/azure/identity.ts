import type { TokenCredential } from "@azure/identity";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import { createRedactedRemoteError } from "#core/kernel/text/foreign-text.ts";

const storageScope = "https://storage.azure.com/.default";
const azureEndpoint =
  /^https:\/\/[a-z0-9]+\.blob\.core\.(?:windows\.net|chinacloudapi\.cn|usgovcloudapi\.net)$/;
const patienceMs = 60_000;

/**
 * Unlike a signature of AWS, a token can be used by its receiver, for every account that the identity can
 * reach. So users can't have it sent to an address of their own.
 * @param allowed one more endpoint, from the host's environment.
 */
export function canReceiveToken(endpoint: string, allowed: string | undefined): boolean {
  if (azureEndpoint.test(endpoint)) return true;
  return endpoint.startsWith("https://") && endpoint === allowed?.trim().replace(/\/$/, "");
}

/**
 * Signs in to this endpoint as the Snapkeep host.
 * @throws AppError `invalid_input` if the endpoint must not get the host's token.
 */
export function createHostIdentity(endpoint: string, signal: AbortSignal): TokenCredential {
  if (!canReceiveToken(endpoint, process.env.AZURE_STORAGE_SERVICE_ENDPOINT))
    throw new AppError(
      "invalid_input",
      `Snapkeep only sends the host's identity over HTTPS, to Azure or to AZURE_STORAGE_SERVICE_ENDPOINT, and not to ${endpoint}.`,
    );
  let credential: TokenCredential | undefined;
  return {
    // This ignores its arguments, because a server's challenge can ask for another scope or tenant.
    async getToken() {
      try {
        credential ??= (await import("./host-credential.ts")).createHostCredential(process.env);
        signal.throwIfAborted();
        return await awaitWithTimeout(credential.getToken(storageScope), signal);
      } catch (cause) {
        const message = toErrorMessage(cause);
        // Entra's own words come after a general text of the library.
        const details = message.split("More details:").at(-1)?.trim() ?? "";
        throw createRedactedRemoteError(
          { code: "storage_failed", userMessage: "Can't sign in to Azure with the host's identity." },
          { said: details, secrets: [process.env.AZURE_CLIENT_SECRET, process.env.IDENTITY_HEADER], cause },
        );
      }
    },
  };
}

/** The library's request for a managed identity has no time limit, and can't be aborted. */
function awaitWithTimeout<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const giveUp = () => reject(new Error("No response."));
    const timer = setTimeout(giveUp, patienceMs).unref();
    if (signal.aborted) giveUp();
    else signal.addEventListener("abort", giveUp, { once: true });
    void work.then(resolve, reject).finally(() => {
      clearTimeout(timer);
      signal.removeEventListener("abort", giveUp);
    });
  });
}
