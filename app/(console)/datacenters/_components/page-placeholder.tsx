import { Button } from "@mantine/core";
import { isNotFoundError } from "#app/_client/requests/api.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonPanels } from "#app/_ui/status/skeleton-rows.tsx";

type Props = { title: string; error: Error | null; onRetry: () => void };

/** Replaces the overview or the page of a datacenter while it loads, or if it can't be loaded. */
export function DatacenterPagePlaceholder({ title, error, onRetry }: Props) {
  if (error === null) {
    return (
      <>
        <h1 className="sr-only">{title}</h1>
        <SkeletonPanels
          shape={[
            [1, 48],
            [1, 58],
            [12, 32],
          ]}
        />
      </>
    );
  }
  const snapshots = (
    <Button size="xs" component={Link} href="/snapshots">
      All snapshots
    </Button>
  );
  return (
    <>
      <PageHead title={title} />
      <ErrorPanel
        title={
          isNotFoundError(error)
            ? `Datacenter ${title} was not found in this cluster`
            : "Could not load this page"
        }
        error={error}
        actions={snapshots}
        {...(isNotFoundError(error) ? {} : { onRetry })}
      >
        This doesn't affect stored archives or running jobs.
      </ErrorPanel>
    </>
  );
}
