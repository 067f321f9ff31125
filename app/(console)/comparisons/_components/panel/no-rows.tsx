import { Button } from "@mantine/core";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { LoadedDifferences } from "../use-differences.ts";
import css from "./panel.module.css";

/** Says why the list is empty. */
export function NoRows({
  differences: { outline, input, error, retry },
}: {
  differences: LoadedDifferences;
}) {
  if (error !== null) {
    return (
      <div className={css.message}>
        <ErrorNote title="Could not load the differences." error={error} />
        <Button size="xs" onClick={retry}>
          Try again
        </Button>
      </div>
    );
  }
  if (outline === undefined) {
    return (
      <div className="grow">
        <SkeletonList rows={8} height={28} />
      </div>
    );
  }
  if (outline.total === 0)
    return (
      <p className={`${css.message} t3`}>
        No differences{outline.keyFolder !== undefined && " in this folder"}
      </p>
    );
  return (
    <p className={`${css.message} t3`}>
      No differences match the filter.
      {input.pattern !== undefined && " The search for keys is case-sensitive."}
    </p>
  );
}
