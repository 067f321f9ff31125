import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { loadPasskeyLibrary } from "#app/_client/session/passkey-library.ts";
import type { PasskeySignInInput } from "#core/platform/access/contract.ts";
import { beginPasskey } from "./actions.ts";

/** @returns the browser's response; null if the user closed the browser's dialog, which isn't an error. */
export async function askForPasskey(): Promise<PasskeySignInInput["response"] | null> {
  const optionsJSON = await awaitActionData(beginPasskey());
  const { startAuthentication } = await loadPasskeyLibrary();
  const response = await startAuthentication({ optionsJSON }).catch(() => null);
  return response === null ? null : { ...response };
}
