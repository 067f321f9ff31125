"use client";

import { ActionIcon, Button } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useLocalStorageValue } from "#app/_client/browser/use-local-storage-value.ts";
import { usePermissionCheck } from "#app/_client/session/viewer.tsx";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { type Datacenter, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";
import css from "./try-it.module.css";
import { findRestorableLoss, renderDemoSteps } from "./try-it-steps.tsx";

/** The datacenter in which the demo tells its story. */
const dc: Datacenter = { clusterId: environmentClusterId, datacenter: "dc1" };

type Position = number | "closed";

/** The next demo has other servers, so it starts at the first step again. */
function useStoredDemoStep(servers: string): [Position | null, (position: Position) => void] {
  const [position, store] = useLocalStorageValue<[string, Position] | null>("snapkeep.try-it", (stored) =>
    Array.isArray(stored) && stored[0] === servers
      ? [servers, typeof stored[1] === "number" ? stored[1] : "closed"]
      : null,
  );
  return [position?.[1] ?? null, (next) => store([servers, next])];
}

type Props = {
  /** The commands of `SNAPKEEP_DEMO`. null outside the demo. */
  demo: string | null;
  /** The datacenters that the page shows. */
  datacenters: readonly Scope[];
  /** After a restore, the status still reports the loss for a while. It must not be offered again. */
  isAfterRestore?: boolean;
};

/** Things to try in the demo, one at a time, on the pages of its datacenter. */
export function TryIt({ demo, datacenters, isAfterRestore = false }: Props) {
  if (demo === null || !datacenters.some((scope) => toScopeKey(scope) === toScopeKey(dc))) return null;
  return <DemoSteps demo={demo} isAfterRestore={isAfterRestore} />;
}

function DemoSteps({ demo, isAfterRestore }: { demo: string; isAfterRestore: boolean }) {
  const may = usePermissionCheck();
  const [remove = "", save = "", pause = "", resume = ""] = demo.split("\n");
  const [chosen, choose] = useStoredDemoStep(pause);
  const { data: page } = useQuery(datacenterPageQuery(dc));
  if (chosen === "closed") return null;
  const loss = page === undefined || isAfterRestore ? null : findRestorableLoss(page.verdict);
  const steps = renderDemoSteps(dc, loss, { remove, save, pause, resume }, may);
  // Until the user chooses a step, the first one ends with the loss.
  const at = chosen ?? (loss === null ? 1 : 0);
  return (
    <Panel aria-label="Try it" className={css.line}>
      <h2>Try it</h2>
      {(page !== undefined || chosen !== null) && (
        <>
          <div className={css.step} aria-live="polite">
            {steps[at]}
          </div>
          <div className={css.controls}>
            <ActionIcon
              size="xs"
              aria-label="Previous step"
              disabled={at === 0}
              onClick={() => choose(at - 1)}
            >
              <IconChevronLeft size={14} aria-hidden />
            </ActionIcon>
            <span className="fs12 t3">
              {at + 1} of {steps.length}
            </span>
            <ActionIcon
              size="xs"
              aria-label="Next step"
              disabled={at === steps.length - 1}
              onClick={() => choose(at + 1)}
            >
              <IconChevronRight size={14} aria-hidden />
            </ActionIcon>
            <Button size="xs" variant="ghost" onClick={() => choose("closed")}>
              Close
            </Button>
          </div>
        </>
      )}
    </Panel>
  );
}
