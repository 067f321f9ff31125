"use client";

import { Button } from "@mantine/core";
import { IconRefresh } from "@tabler/icons-react";
import { ApiError } from "#app/_client/requests/api.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import type { ReviewParams } from "./use-review.ts";

/** The preflight may have expired. Its snapshot still exists, so a new one can run. */
export function PreflightLoadError({ error, params }: { error: Error; params: ReviewParams }) {
  const { snapshotId, preflightId, onPreflight } = params;
  const isGone = error instanceof ApiError && error.code === "not_found";
  const subject = preflightId === null ? "snapshot" : "preflight";
  return (
    <ErrorPanel
      title={isGone ? `This ${subject} doesn't exist` : `Could not load the ${subject}`}
      error={error}
      actions={
        <>
          {preflightId !== null && snapshotId !== null && (
            <Button
              size="xs"
              leftSection={<IconRefresh size={14} aria-hidden />}
              onClick={() => onPreflight(snapshotId, null)}
            >
              Run a new preflight
            </Button>
          )}
          <Button size="xs" component={Link} href="/">
            Choose a snapshot
          </Button>
        </>
      }
    >
      No data was changed.
    </ErrorPanel>
  );
}
