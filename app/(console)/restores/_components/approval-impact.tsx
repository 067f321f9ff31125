"use client";

import { useQuery } from "@tanstack/react-query";
import { Note } from "#app/_ui/status/note.tsx";
import { preflightQuery } from "../queries.ts";
import { ImpactPanel } from "./impact-panel.tsx";
import { PreflightPanel } from "./preflight-panel.tsx";

/** Shows the approver the preflight that the request is bound to. */
export function ApprovalImpact({ preflightId, name }: { preflightId: string; name: string }) {
  const { data, error } = useQuery(preflightQuery(preflightId));
  if (data === undefined && error !== null) {
    return (
      <Note tone="warn" title="Could not load the preflight of this request.">
        {error.message}
      </Note>
    );
  }
  return (
    <>
      <PreflightPanel preflight={data} again={null} />
      <ImpactPanel preflight={data} name={name} />
    </>
  );
}
