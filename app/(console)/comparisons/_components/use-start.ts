"use client";

import { useMutation } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { unwrapAsync } from "#app/_client/action-result.ts";
import { useFollowed } from "#app/_client/use-followed.ts";
import type { StartInput } from "#core/inspect/comparisons/contract.ts";
import { startComparison } from "../actions.ts";

type ComparisonRequest = { pair: string; input: StartInput };

/**
 * Starts a comparison once per pair, as soon as there is an input. Every start is logged, and a live side needs a
 * snapshot.
 */
export function useStart(pair: string, input: StartInput | null) {
  const { follow, followedId } = useFollowed();
  const { mutate, reset, variables, data, error } = useMutation({
    mutationFn: (startRequest: ComparisonRequest) => unwrapAsync(startComparison(startRequest.input)),
    onSuccess: (started) => void follow(started),
  });
  const begun = useRef<string | null>(null);

  useEffect(() => {
    if (begun.current === (input === null ? null : pair)) return;
    begun.current = input === null ? null : pair;
    if (input === null) reset();
    else mutate({ pair, input });
  });

  const isCurrent = input !== null && variables?.pair === pair;
  return {
    id: isCurrent ? data?.id : undefined,
    followedId,
    error: isCurrent ? error : null,
    again: () => {
      begun.current = null;
      reset();
    },
  };
}
