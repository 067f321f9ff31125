"use client";

import { Button } from "@mantine/core";
import { IconFlask2 } from "@tabler/icons-react";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { DrillProgress, type Proof } from "#app/(console)/drills/index.ts";
import classes from "./restores.module.css";

/** The end of a preflight whose snapshot was never restored or drilled. */
export function DrillOffer({ proof }: { proof: Proof }) {
  if (proof.running === null && !proof.isOffered) return null;
  return (
    <div className={classes.drill}>
      {proof.running === null ? (
        <div className="row between">
          <p className="fs12 t2">This snapshot hasn't been tested in a restore drill.</p>
          <Button
            size="xs"
            variant="ghost"
            flex="none"
            leftSection={<IconFlask2 size={14} aria-hidden />}
            loading={proof.isStarting}
            onClick={proof.start}
          >
            Run drill
          </Button>
        </div>
      ) : (
        <DrillProgress row={proof.running} />
      )}
      {proof.error !== null && <ErrorNote title="Could not start the drill." error={proof.error} />}
    </div>
  );
}
