import { unwrapAsync } from "#app/_client/action-result.ts";
import { sayFailed } from "#app/_ui/status/say-failed.ts";
import { signOut } from "./actions.ts";

/** Signs out and loads a new page, so that no data of the session stays in memory. */
export const leave = (): Promise<void> =>
  unwrapAsync(signOut()).then(() => window.location.assign("/sign-in"), sayFailed("Could not sign out."));
