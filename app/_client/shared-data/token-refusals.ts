import { useQuery } from "@tanstack/react-query";
import { useEffect, useEffectEvent } from "react";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { useLocalStorageValue } from "../browser/use-local-storage-value.ts";
import { datacentersQuery } from "./cluster-queries.ts";

const useRefusedAtMs = (scopeKey: string | null) =>
  useLocalStorageValue(`snapkeep.token-refused.${scopeKey}`, Number);

/**
 * A snapshot or a plan is refused after its form is gone. So the page that shows the refusal remembers it for the next
 * form.
 */
export function useRememberTokenRefusal(dc: Scope, refusedAt: string | null): void {
  const [latestMs, setLatestMs] = useRefusedAtMs(toScopeKey(dc));
  const remember = useEffectEvent((atMs: number) => setLatestMs(Math.max(latestMs, atMs)));
  useEffect(() => {
    if (refusedAt !== null) remember(Date.parse(refusedAt));
  }, [refusedAt]);
}

/**
 * Whether Consul refuses the cluster's saved token in the health check, which it also does if there is none, or whether
 * this browser has shown a refusal of the last day.
 */
export function useIsTokenRefused(dc: Scope | null): boolean {
  const scopeKey = dc && toScopeKey(dc);
  const [refusedAtMs] = useRefusedAtMs(scopeKey);
  // The shell keeps this list current.
  const { data } = useQuery({ ...datacentersQuery, enabled: false });
  const health = data?.datacenters.find((other) => toScopeKey(other) === scopeKey);
  return Boolean(health?.tokenProblem ?? health?.lacksOperatorRead) || Date.now() - refusedAtMs < dayMs;
}
