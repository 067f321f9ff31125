import { signOut } from "./actions.ts";

/** Signs out and loads a new page, so that no data of the session stays in memory. */
export async function leave(): Promise<void> {
  await signOut();
  window.location.assign("/sign-in");
}
