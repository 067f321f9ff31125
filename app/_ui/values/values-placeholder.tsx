import { Button } from "@mantine/core";
import { ErrorNote } from "../status/error-panel.tsx";
import { SkeletonList } from "../status/skeleton-rows.tsx";

/** Shown while values are loading, or if they couldn't be loaded. */
export function ValuesPlaceholder({ query }: { query: { error: Error | null; refetch: () => unknown } }) {
  if (query.error === null) return <SkeletonList rows={2} />;
  return (
    <ErrorNote title="Could not load the values." error={query.error}>
      <Button size="xs" onClick={() => void query.refetch()}>
        Try again
      </Button>
    </ErrorNote>
  );
}
