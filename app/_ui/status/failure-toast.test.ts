import { expect, it } from "vitest";
import { AnswerLost } from "#app/_client/server-actions/sending.ts";
import { createFailureToastHandler } from "./failure-toast.ts";
import { toasts } from "./toast.ts";

it.each([
  [new Error("Nothing was sent."), "bad", "Could not start the drill"],
  [new AnswerLost("It may have started."), "warn", "Snapkeep's response didn't arrive."],
])("a toast only says that an action has failed if that is known: %s", (error, tone, title) => {
  createFailureToastHandler("Could not start the drill")(error);
  expect(toasts.get().at(-1)).toMatchObject({ tone, title, message: error.message });
});
