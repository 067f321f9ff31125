import { showToast } from "../status/toast.ts";

/** A dialog that only closes would look as if its change was saved. @returns whether it waits for approval. */
export function toastIfAwaitingApproval(output: unknown): boolean {
  const isWaiting =
    typeof output === "object" && output !== null && "waiting" in output && output.waiting === true;
  if (isWaiting)
    showToast({
      tone: "warn",
      title: "Nothing has changed yet.",
      message: "Someone else must approve this change.",
    });
  return isWaiting;
}
