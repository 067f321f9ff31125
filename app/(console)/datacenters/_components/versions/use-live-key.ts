"use client";

import { useQuery } from "@tanstack/react-query";
import { getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { LiveKey } from "#core/monitoring/datacenters/contract.ts";
import { liveKeyQuery } from "../../queries.ts";

type Options = {
  isEnabled: boolean;
  /** What the deletion check last saw, which the page knows before Consul has responded. null: unknown. */
  existsNow: boolean | null;
};

/** What Consul has now, or null until that is known. After an error, the previous answer no longer counts. */
export function useLiveKey(dc: Datacenter, name: string, { isEnabled, existsNow }: Options): LiveKey | null {
  const { data, error } = useQuery({ ...liveKeyQuery(dc, name), enabled: isEnabled, gcTime: 0 });
  if (error !== null) return { state: "unknown", versionId: null, text: getErrorMessage(error) };
  return data ?? (existsNow === false ? { state: "missing", versionId: null, text: "" } : null);
}
