import type { MutationCache } from "@tanstack/react-query";
import { ApiError } from "#app/_client/requests/api.ts";
import { AnswerLost, answerLostTitle } from "#app/_client/server-actions/sending.ts";
import { isConfirmationCancelled } from "#app/_client/session/confirmation.ts";
import { hideToast, showToast } from "./toast.ts";

const lostResponseToastId = "lost-response";
let responseLostAtMs = 0;

/** Shows the error of an action that has no form. Without a response, the title would claim too much. */
export function createFailureToastHandler(title: string): (error: Error) => void {
  return (error) => {
    const id = error instanceof ApiError && error.requestId !== "" ? ` (${error.requestId})` : "";
    const message = `${error.message}${id}`;
    if (error instanceof AnswerLost) {
      responseLostAtMs = Date.now();
      showToast({ id: lostResponseToastId, tone: "warn", title: answerLostTitle, message, autoClose: false });
    } else if (!isConfirmationCancelled(error)) showToast({ tone: "bad", title, message });
  };
}

/**
 * The toast about a lost response stays until an action succeeds that was started after it appeared.
 * @returns a function that stops watching
 */
export function hideLostResponseToastOnSuccess(actions: MutationCache): () => void {
  return actions.subscribe(({ mutation }) => {
    if (mutation?.state.status === "success" && mutation.state.submittedAt > responseLostAtMs)
      hideToast(lostResponseToastId);
  });
}
