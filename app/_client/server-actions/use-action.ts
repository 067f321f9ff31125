"use client";

import {
  hashKey,
  type MutateOptions,
  type UseMutationOptions,
  useMutation,
  useQueryClient,
} from "@tanstack/react-query";
import { useCallback, useRef } from "react";
import { type ActionResult, awaitActionData } from "./action-result.ts";

/**
 * Like `useMutation`, but an action can't start while it is running: a repeated call with the same input joins the first.
 * A button's loading state doesn't ensure that, because it is rendered later than a second click can arrive.
 */
export function useAction<Output, Input = void>(options: UseMutationOptions<Output, Error, Input>) {
  const mutation = useMutation(options);
  const start = mutation.mutateAsync;
  const running = useRef<{ inputKey: string; result: Promise<Output> } | null>(null);
  const mutateAsync = useCallback(
    (input: Input, callbacks?: MutateOptions<Output, Error, Input>): Promise<Output> => {
      const inputKey = hashKey([input]);
      if (running.current?.inputKey === inputKey) return running.current.result;
      const result = start(input, callbacks).finally(() => {
        if (running.current?.result === result) running.current = null;
      });
      running.current = { inputKey, result };
      return result;
    },
    [start],
  );
  // The failure is in `error`.
  const mutate = useCallback(
    (...call: Parameters<typeof mutateAsync>): void => void mutateAsync(...call).catch(() => null),
    [mutateAsync],
  );
  return { ...mutation, mutate, mutateAsync };
}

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
  return useAction({
    // Not cached, because the input can contain a password or a token.
    gcTime: 0,
    async mutationFn(input: Input) {
      if (check !== undefined) await check();
      return awaitActionData(action(input));
    },
    onSuccess: (output, input) => {
      // Another page would show its old status until it has reloaded, with a button for what has just been done.
      client.removeQueries({ queryKey: ["verdicts"], predicate: (query) => query.getObserversCount() === 0 });
      onDone?.(output, input);
      return client.invalidateQueries();
    },
    // Often the reason is another user's change.
    onError: () => void client.invalidateQueries(),
  });
}
