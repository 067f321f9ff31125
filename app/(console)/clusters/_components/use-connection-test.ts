"use client";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import type { ConnectionReport, TestConnectionInput } from "#core/platform/clusters/contract.ts";
import { testConnection } from "../actions.ts";

type ConnectionTesting = {
  report: ConnectionReport | undefined;
  /** The tested settings, to compare with the current form. */
  testedKey: string | undefined;
  pending: boolean;
  error: unknown;
  run: (input: TestConnectionInput) => Promise<ConnectionReport>;
};

export function serializeTestInput(input: TestConnectionInput): string {
  return JSON.stringify(input);
}

export function useConnectionTest(): ConnectionTesting {
  const test = useAction({
    mutationFn: (input: TestConnectionInput) => awaitActionData(testConnection(input)),
  });
  return {
    report: test.data,
    testedKey: test.variables === undefined ? undefined : serializeTestInput(test.variables),
    pending: test.isPending,
    error: test.error,
    run: test.mutateAsync,
  };
}
