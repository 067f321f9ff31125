"use client";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { toServerMs } from "#app/_client/requests/server-clock.ts";
import { type Staleness, watchForOutdatedPageData } from "#app/_client/requests/staleness.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import css from "./stale-banner.module.css";

/** Says above every page that its data is old. */
export function StaleBanner() {
  const client = useQueryClient();
  const [staleness, setStaleness] = useState<Staleness | null>(null);
  useEffect(() => watchForOutdatedPageData(client, setStaleness), [client]);
  if (staleness === null) return null;
  return (
    <div className={css.banner}>
      <Note tone="warn" role="status" title="This page may be out of date.">
        {staleness.reason} The data is from <Time at={toServerMs(staleness.sinceMs)} />. Retrying
        automatically.
      </Note>
    </div>
  );
}
