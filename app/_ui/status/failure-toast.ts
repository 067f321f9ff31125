import { ApiError } from "#app/_client/requests/api.ts";
import { AnswerLost, answerLostTitle } from "#app/_client/server-actions/sending.ts";
import { showToast } from "./toast.ts";

/** Shows the error of an action that has no form. Without a response, the title would claim too much. */
export function createFailureToastHandler(title: string): (error: Error) => void {
  return (error) => {
    const id = error instanceof ApiError && error.requestId !== "" ? ` (${error.requestId})` : "";
    const message = `${error.message}${id}`;
    if (error instanceof AnswerLost)
      showToast({ tone: "warn", title: answerLostTitle, message, autoClose: false });
    else showToast({ tone: "bad", title, message });
  };
}
