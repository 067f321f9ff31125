"use client";

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ActionResult, awaitActionData } from "./action-result.ts";

/**
 * Runs a server action for the user, then reloads all data on the page. Stays pending until the new data is shown.
 * @param onDone runs before that, for example to close a dialog.
 * @param check throws if the action must not be sent.
 */
export function useActionAndRefresh<Output, Input = void>(
  action: (input: Input) => Promise<ActionResult<Output>>,
  onDone?: (output: Output, input: Input) => unknown,
  check?: () => Promise<void>,
) {
  const client = useQueryClient();
  return useMutation({
    // Not cached, because the input can contain a password or a token.
    gcTime: 0,
    async mutationFn(input: Input) {
      if (check !== undefined) await check();
      return awaitActionData(action(input));
    },
    onSuccess: (output, input) => {
      onDone?.(output, input);
      return client.invalidateQueries();
    },
    // Often the reason is another user's change.
    onError: () => void client.invalidateQueries(),
  });
}
