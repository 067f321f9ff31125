import { ApiError } from "../requests/api.ts";
import { createStore } from "../store.ts";

/** The actions that wait until the user has confirmed their identity. The dialog is open while there are any. */
export const waitingActions = createStore<readonly ((isConfirmed: boolean) => void)[]>([]);

export function endReauthentication(isConfirmed: boolean): void {
  const pendingActions = waitingActions.get();
  waitingActions.set([]);
  for (const resume of pendingActions) resume(isConfirmed);
}

/** Runs an action. If it needs a recent sign-in, asks for one and runs it again with the same input. */
export async function retryAfterReauthentication<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== "confirmation_required") throw error;
    const isConfirmed = await new Promise<boolean>((resume) =>
      waitingActions.set([...waitingActions.get(), resume]),
    );
    if (!isConfirmed) throw error;
    return action();
  }
}

/** An action only ends with this error if the user has closed the dialog. */
export const isConfirmationCancelled = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.code === "confirmation_required";
