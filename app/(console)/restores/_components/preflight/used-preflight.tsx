"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { preflightQuery } from "../../queries.ts";
import { ImpactPanel } from "../impact/impact-panel.tsx";
import { RestoreSourceAndTarget } from "../review/source-and-target.tsx";
import type { AcceptedWarningsInfo } from "./check-line.tsx";
import { PreflightBlockers } from "./preflight-blockers.tsx";
import { PreflightPanel } from "./preflight-panel.tsx";

type Props = { preflightId: string; name: string; acceptance?: AcceptedWarningsInfo };

/** The preflight that a restore or request is bound to. */
export function UsedPreflight({ preflightId, name, acceptance }: Props) {
  const { data, error } = useQuery(preflightQuery(preflightId));
  if (data === undefined && error instanceof ApiError && error.code === "not_found") {
    return (
      <Note tone="idle" title="The preflight isn't available.">
        Only users with a role for both the target and the snapshot can see it, and only until the snapshot is
        deleted.
      </Note>
    );
  }
  if (data === undefined && error !== null) {
    return (
      <Note tone="warn" title="Could not load the preflight.">
        {error.message}
      </Note>
    );
  }
  if (data === undefined) return <SkeletonList rows={5} />;
  return (
    <>
      <RestoreSourceAndTarget
        review={{ preflight: data, snapshot: undefined, target: data.target, isCopy: data.isCopy }}
        onTarget={null}
      />
      <PreflightBlockers preflight={data} again={null} onToken={null} />
      <ImpactPanel preflight={data} name={name} takenAt={data.snapshot.takenAt} isStarting={false} />
      <PreflightPanel preflight={data} again={null} onToken={null} acceptance={acceptance} />
    </>
  );
}

/** After the start, few users need it, so it is only loaded on request. */
export function EarlierPreflight(props: Props) {
  const [isShown, setShown] = useState(false);
  return (
    <>
      <div>
        <Button size="xs" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
          {isShown ? "Hide" : "Show"} the preflight
        </Button>
      </div>
      {isShown && <UsedPreflight {...props} />}
    </>
  );
}
