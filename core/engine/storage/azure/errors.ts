import { type AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { formatProxyHint, type Proxies } from "#core/kernel/network/proxies.ts";
import { createRedactedRemoteError } from "#core/kernel/text/foreign-text.ts";
import { describeConnectionError } from "../connection-text.ts";
import { azureRole } from "../names.ts";
import type { AzureAccess } from "./access.ts";

/** The used parts of an error of Azure's library. */
type ServiceError = Error & {
  code?: string;
  statusCode?: number;
  details?: { errorCode?: string };
  response?: { headers: { get(name: string): string | undefined } };
};

/** The service's own error code, or that of the network if the service didn't respond. */
export function getAzureErrorCode(error: unknown): string {
  if (!(error instanceof Error)) return "";
  const { details, code, statusCode, name } = error as ServiceError;
  return details?.errorCode ?? code ?? (statusCode === undefined ? name : `HTTP ${statusCode}`);
}

const advice: Record<string, string> = {
  AuthorizationPermissionMismatch:
    "The key doesn't have permission. The destination's edit form shows the required permissions.",
  AuthenticationFailed: "The key or SAS is wrong.",
  AuthorizationFailure: "The key is wrong, or the account's firewall blocks Snapkeep.",
  AuthorizationSourceIPMismatch: "The SAS doesn't allow Snapkeep's IP address.",
  AuthorizationResourceTypeMismatch: "The SAS needs the resource types container and object.",
  AuthorizationServiceMismatch: "The SAS isn't valid for blob storage.",
  KeyBasedAuthenticationNotPermitted: "The account doesn't allow shared keys or SAS tokens signed with them.",
  InvalidAuthenticationInfo: "The key or SAS is malformed.",
  AccountIsDisabled: "The account is disabled.",
  ContainerNotFound: "The container doesn't exist.",
  ContainerBeingDeleted: "The container is being deleted.",
  ENOTFOUND: "The account's hostname can't be resolved. Check the account name.",
  ServerBusy: "The service is overloaded.",
  OperationTimedOut: "The service is overloaded.",
  BlobArchived: "The blob is in the archive tier. Rehydrate it first, which can take hours.",
  BlobImmutableDueToPolicy:
    "The container's immutability policy locks it. Nobody can change or delete it until the policy expires.",
  BlobImmutableDueToLegalHold: "A legal hold locks it: nobody can change or delete it.",
  // The library's error for a truncated response.
  AbortError: "The connection was lost.",
  ECONNREFUSED: "Connection refused.",
  ECONNRESET: "The connection was lost.",
  EPIPE: "The connection was lost.",
  ETIMEDOUT: "No response.",
};

const identityAdvice: Record<string, string> = {
  AuthorizationPermissionMismatch: `The host's identity needs the role ${azureRole} for the container.`,
  AuthenticationFailed: "The account rejects the token of the host's identity.",
  AuthorizationFailure: "The account's firewall may block Snapkeep.",
  InvalidAuthenticationInfo: "The account rejects the host's identity. It may belong to another tenant.",
};

/** The service allows a quarter of an hour. */
const skewMsMax = 15 * 60_000;

/** A wrong key, an expired SAS and a wrong clock have the same code. Returns null if it is none of them. */
function explainAuthFailure(error: unknown, sas: string): string | null {
  if (!["AuthenticationFailed", "AuthorizationFailure"].includes(getAzureErrorCode(error))) return null;
  const { response } = error as ServiceError;
  const serverTimeMs = Date.parse(response?.headers.get("date") ?? "");
  if (Math.abs(serverTimeMs - Date.now()) > skewMsMax) return "The Snapkeep host's clock is wrong.";
  const end = new URLSearchParams(sas).get("se") ?? "";
  return Date.parse(end) < serverTimeMs ? `The SAS expired on ${end}.` : null;
}

/** @param access everything that the service was given. */
export function toAzureError(
  error: unknown,
  verb: string,
  { endpoint, accountKey, sas }: AzureAccess,
  proxies: Proxies,
): AppError {
  const usesIdentity = accountKey === "" && sas === "";
  if (usesIdentity && isAppError(error)) return error;
  const code = getAzureErrorCode(error);
  const [message = ""] = toErrorMessage(error).split("\n");
  // The server may not be Azure, and may respond with a page.
  const errorParts = message.startsWith("<") ? [code] : [code, message];
  const explanation =
    explainAuthFailure(error, sas) ??
    (usesIdentity ? identityAdvice[code] : undefined) ??
    advice[code] ??
    // The library resumes a download five times. If its length is still wrong, it speaks of corruption.
    (message.startsWith("Data corruption failure") ? advice.ECONNRESET : undefined) ??
    describeConnectionError(error);
  const help = formatProxyHint(proxies, endpoint, error);
  return createRedactedRemoteError(
    {
      code: code.startsWith("BlobImmutable") ? "conflict" : "storage_failed",
      userMessage: explanation === undefined ? `Can't ${verb}.` : `Can't ${verb}: ${explanation}${help}`,
    },
    {
      said:
        explanation === undefined ? [...new Set(errorParts.filter((text) => text !== ""))].join(": ") : "",
      secrets: [accountKey, sas, new URLSearchParams(sas).get("sig")],
      cause: error,
    },
  );
}
