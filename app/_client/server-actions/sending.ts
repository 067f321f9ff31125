// An action is sent now or fails now. One that waited could run after its user has given up and done something else.
import { ApiError, parseActionRejection } from "../requests/api.ts";
import { isUpgradeError } from "./upgrade.ts";

/** An action may have reached Snapkeep, but its result didn't come back. */
export class AnswerLost extends Error {
  override readonly name = "AnswerLost";
}

/** A response came, but not Snapkeep's. Next hides its status, so a firewall's 403 looks like a proxy's timeout. */
export class ForeignAnswer extends AnswerLost {}

/** A step in the browser has failed before the action was sent. Its message is for the user. */
export class ActionNotSent extends Error {}

export const foreignAnswerHelp =
  "If this repeats, check whether a proxy or web application firewall blocks the request.";
export const answerLostTitle = "Snapkeep's response didn't arrive.";

/** The actions without a response, with the path of their page. Next stops waiting for them on another page. */
const unanswered = new Map<Promise<unknown>, string>();
/** How long an action waits for an earlier one. */
const turnMs = 10_000;

/** Waits for the response to an action that was just called, and says what it means if there is none. */
export async function awaitActionResponse<T>(action: Promise<T>): Promise<T> {
  const wasOffline = navigator.onLine === false;
  unanswered.set(action, location.pathname);
  try {
    return await action;
  } catch (error) {
    if (isUpgradeError(error) || isRedirect(error)) throw error;
    // An action with several steps can fail with an error that already says what happened.
    if (error instanceof ApiError || error instanceof AnswerLost || error instanceof ActionNotSent)
      throw error;
    // The browser's message for a network error is useless. Other errors can contain a proxy's message.
    const isNetwork = error instanceof TypeError;
    if (isNetwork && wasOffline)
      throw new Error("This device is offline, so nothing was sent. Try again when it is online.");
    const refusal = error instanceof Error ? parseActionRejection(error) : null;
    // With any other code, the server has refused the request before the action began.
    if (refusal !== null && refusal.code !== "internal" && refusal.code !== "outcome_unknown") throw refusal;
    const words = isNetwork || !(error instanceof Error) ? "" : ` (${(refusal ?? error).message})`;
    const message = `The action may have started. Check its result before you try again.${words}`;
    throw isNetwork || refusal !== null
      ? new AnswerLost(message)
      : new ForeignAnswer(`${message} ${foreignAnswerHelp}`);
  } finally {
    unanswered.delete(action);
  }
}

const isRedirect = (error: unknown): boolean => error instanceof Error && error.message === "NEXT_REDIRECT";

/** Next sends one action at a time, and would keep this one for as long as an earlier one hangs. */
export async function sendAfterPendingActions<T>(send: () => Promise<T>): Promise<T> {
  const page = location.pathname;
  const listPendingActions = () =>
    [...unanswered].filter(([, path]) => path === page).map(([action]) => action);
  if (listPendingActions().length === 0) return send();
  const late = new Promise<"late">((resolve) => setTimeout(resolve, turnMs, "late"));
  while (listPendingActions().length > 0) {
    const ended = await Promise.race([Promise.allSettled(listPendingActions()), late]);
    if (ended === "late" || location.pathname !== page)
      throw new Error(
        "This action wasn't sent, because an earlier action is still waiting for a response. Try again, or reload the page.",
      );
  }
  return send();
}
