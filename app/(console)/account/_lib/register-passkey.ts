import type { PublicKeyCredentialCreationOptionsJSON } from "@simplewebauthn/browser";
import { ActionNotSent } from "#app/_client/server-actions/sending.ts";
import { loadPasskeyLibrary } from "#app/_client/session/passkey-library.ts";
import type { FinishPasskeyInput } from "#core/platform/access/contract.ts";

/**
 * Lets the browser create a passkey.
 * @param options the response of `account.beginPasskey`. @throws an Error with a message for the user.
 */
export async function createPasskeyInBrowser(options: {
  challenge: string;
}): Promise<FinishPasskeyInput["response"]> {
  const { startRegistration } = await loadPasskeyLibrary();
  // The server's library created these options with an equivalent type from another package.
  const optionsJSON = options as PublicKeyCredentialCreationOptionsJSON;
  const credential = await startRegistration({ optionsJSON }).catch((cause: unknown) => {
    throw new ActionNotSent(describePasskeyError(cause), { cause });
  });
  return { ...credential };
}

/** Browsers reveal little here, so that pages can't find out which passkeys a user has. */
function describePasskeyError(cause: unknown): string {
  const name = cause instanceof Error ? cause.name : "";
  if (name === "InvalidStateError") return "This device already has a passkey for this account.";
  if (name === "NotAllowedError" || name === "AbortError") {
    return "The browser did not create a passkey. It was cancelled, timed out, or isn't allowed on this site.";
  }
  return cause instanceof Error ? cause.message : "The browser did not create a passkey.";
}
