import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { signOut } from "./actions.ts";

/** Signs out and loads a new page, so that no data of the session stays in memory. */
export const signOutAndReload = (): Promise<void> =>
  awaitActionData(signOut()).then(
    () => window.location.assign("/sign-in"),
    createFailureToastHandler("Could not sign out."),
  );
