"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Note } from "#app/_ui/status/note.tsx";
import { preflightQuery } from "../queries.ts";
import { ImpactPanel } from "./impact-panel.tsx";
import { PassedPanel, PreflightPanel } from "./preflight-panel.tsx";

type Props = { preflightId: string; name: string };

/** The preflight that a restore or request is bound to. */
export function UsedPreflight({ preflightId, name }: Props) {
  const { data, error } = useQuery(preflightQuery(preflightId));
  if (data === undefined && error !== null) {
    return (
      <Note tone="warn" title="Could not load the preflight.">
        {error.message}
      </Note>
    );
  }
  return (
    <>
      <PreflightPanel preflight={data} again={null} />
      <ImpactPanel preflight={data} name={name} />
      <PassedPanel preflight={data} />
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
