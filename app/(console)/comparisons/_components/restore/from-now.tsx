"use client";

import { useQuery } from "@tanstack/react-query";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { panelError } from "#app/_client/staleness.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { rewrittenWords } from "../../_lib/kinds.ts";
import { comparisonQuery } from "../../queries.ts";
import css from "./restore.module.css";
import { RestoreList } from "./restore-list.tsx";

/** Follows a comparison with the live datacenter, and then shows its list. */
export function DifferencesFromNow({
  id,
  dc,
  focus,
}: {
  id: string;
  dc: Datacenter;
  focus: DifferenceFocus;
}) {
  const { data, error } = useQuery(comparisonQuery(id));
  const failure = data?.state === "failed" ? new Error(data.failureText ?? "") : panelError({ data, error });
  if (failure !== null)
    return (
      <div className={css.part}>
        <ErrorNote title="Could not run the comparison." error={failure} />
      </div>
    );
  if (data?.state !== "ready")
    return (
      <p className={css.note} role="status">
        Comparing the snapshot with {datacenterLabel(dc)}…
      </p>
    );
  return (
    <>
      <p className={css.note}>
        Compared with {datacenterLabel(dc)} at <Time at={data.startedAt} />.{" "}
        {rewrittenWords(data.summary?.kinds ?? [])} Expand a folder to see its values, or{" "}
        <Link
          className={css.link}
          target="_blank"
          href={`/comparisons?a=${data.a.snapshotId}&b=live&id=${id}`}
        >
          open the comparison in a new tab
        </Link>
        .
      </p>
      <RestoreList comparison={data} target={dc} focus={focus} />
    </>
  );
}
