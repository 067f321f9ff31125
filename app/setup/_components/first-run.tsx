"use client";
import { useQuery } from "@tanstack/react-query";
import { lazy, type ReactNode, useEffect, useState } from "react";
import { watchActivity } from "#app/_client/activity.ts";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { Viewer } from "#core/platform/access/contract.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { sessionQuery } from "../queries.ts";
import { AdminStep } from "./admin-step.tsx";
import css from "./first-run.module.css";
import { Step, type StepState } from "./step.tsx";

// Only the first step is part of the page. The others load while the user fills it in.
const ClusterStep = lazy(() =>
  import("./cluster-step.tsx").then((module) => ({ default: module.ClusterStep })),
);
const ObjectiveStep = lazy(() =>
  import("./objective-step.tsx").then((module) => ({ default: module.ObjectiveStep })),
);
const TakeStep = lazy(() => import("./take-step.tsx").then((module) => ({ default: module.TakeStep })));

const stepCount = 4;

/** The setup, from the first account to the first verified snapshot. A signed-in user continues at step 2. */
export function FirstRun({ brand, viewer: atStart }: { brand: ReactNode; viewer: Viewer | null }) {
  // The page already knows the user. Another request without a session would only log an error in the browser.
  const session = useQuery({ ...sessionQuery, initialData: atStart });
  const [step, setStep] = useState(1);
  const [cluster, setCluster] = useState<ClusterView | null>(null);
  const viewer = session.data ?? null;
  const isSignedIn = viewer !== null;
  useEffect(() => (isSignedIn ? watchActivity() : undefined), [isSignedIn]);
  const current = viewer === null ? 1 : Math.max(2, step);
  const stateOf = (number: number): StepState =>
    number < current ? "done" : number === current ? "on" : "wait";
  return (
    <div className={css.wrap}>
      <div className={css.head}>
        {brand}
        <span className="grow" />
        <span className="t3 fs12" role="status">
          Setup, step {current} of {stepCount}
        </span>
      </div>
      <h1 className="sr-only">Set up Snapkeep</h1>
      {session.error !== null && (
        <ErrorPanel
          title="Can't connect to Snapkeep"
          error={session.error}
          onRetry={() => void session.refetch()}
        />
      )}
      {session.isPending && (
        <Panel>
          <SkeletonList rows={4} height={56} />
        </Panel>
      )}
      {session.isSuccess && (
        <Panel>
          <ol className={css.list}>
            <Step
              number={1}
              state={stateOf(1)}
              title="Create an administrator"
              sub={viewer?.name ?? adminSub}
            >
              <AdminStep />
            </Step>
            <Step
              number={2}
              state={stateOf(2)}
              title="Connect a Consul cluster"
              sub={cluster?.name ?? clusterSub}
            >
              <LazyContent>
                <ClusterStep
                  onDone={(connected) => {
                    setCluster(connected);
                    setStep(3);
                  }}
                />
              </LazyContent>
            </Step>
            <Step number={3} state={stateOf(3)} title="Set the recovery point objective" sub={objectiveSub}>
              {cluster !== null && (
                <LazyContent>
                  <ObjectiveStep
                    cluster={cluster}
                    onBack={() => setStep(2)}
                    onDone={(changed) => {
                      setCluster(changed);
                      setStep(4);
                    }}
                  />
                </LazyContent>
              )}
            </Step>
            <Step
              number={4}
              state={stateOf(4)}
              title="Take your first snapshot"
              sub="Snapkeep verifies its checksums."
            >
              {cluster !== null && (
                <LazyContent>
                  <TakeStep cluster={cluster} onBack={() => setStep(3)} />
                </LazyContent>
              )}
            </Step>
          </ol>
        </Panel>
      )}
    </div>
  );
}

const adminSub = "A local account with full access.";
const clusterSub = "Snapkeep takes and restores snapshots through the Consul HTTP API.";
const objectiveSub = "The maximum age of your latest good snapshot, e.g. 1 h.";
