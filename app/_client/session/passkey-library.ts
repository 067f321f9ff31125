import { missingCodeHelp } from "../browser/use-on-demand.ts";
import { ActionNotSent } from "../server-actions/sending.ts";

/** Loads the library on its first use. @throws an Error with a message for the user. */
export const loadPasskeyLibrary = () =>
  import("@simplewebauthn/browser").catch((cause: unknown) => {
    throw new ActionNotSent(`Could not load the support for passkeys. ${missingCodeHelp}`, { cause });
  });
