"use client";

import { useEffect } from "react";
import { textParam } from "#app/_client/url-params.ts";
import { useUrlState } from "#app/_client/use-url-state.ts";

const params = { edit: textParam };

/** Opens the form of the cluster in `?edit=`, and removes the parameter, so that reloading doesn't open it again. */
export function useEditLink<Cluster extends { id: string }>(
  clusters: readonly Cluster[] | undefined,
  onEdit: (cluster: Cluster) => void,
): void {
  const [{ edit }, setUrl] = useUrlState(params);
  useEffect(() => {
    const cluster = clusters?.find(({ id }) => id === edit);
    if (cluster === undefined) return;
    setUrl({ edit: null });
    onEdit(cluster);
  });
}
