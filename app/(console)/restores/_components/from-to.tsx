"use client";

import { UnstyledButton } from "@mantine/core";
import { IconArrowRight } from "@tabler/icons-react";
import { lazy, Suspense, useState } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { foreignSource } from "#app/_ui/restores/foreign-source.ts";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { type StateName, states } from "#app/_ui/status/states.ts";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import { noteText } from "#app/_ui/text/snapshot-note.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { Preflight } from "#core/restore/full/contract.ts";
import classes from "./restores.module.css";
import type { ReviewState } from "./use-review.ts";

const DatacenterSelect = lazy(() =>
  import("#app/_ui/clusters/datacenter-select.tsx").then((module) => ({
    default: module.DatacenterSelect,
  })),
);

type Props = { review: ReviewState; onTarget: (to: DatacenterChoice) => void };

/** The snapshot on the left, the target on the right. */
export function FromTo({ review, onTarget }: Props) {
  return (
    <Panel className={classes.fromTo} aria-label="Snapshot and target">
      <From review={review} />
      <div className={classes.arrow}>
        <IconArrowRight size={20} aria-hidden />
      </div>
      <To review={review} onTarget={onTarget} />
    </Panel>
  );
}

function From({ review }: { review: ReviewState }) {
  const times = useTimes();
  const snapshot = review.preflight?.snapshot ?? review.snapshot;
  if (snapshot === undefined) return <div className={classes.side} />;
  // The archive can contradict its label.
  const { origin, target } = review.preflight ?? {};
  const name =
    origin?.kind === "other"
      ? foreignSource(origin)
      : datacenterOf((origin?.kind === "same" ? target : review.snapshot) ?? snapshot);
  const facts = [
    snapshot.note && `“${noteText(review.snapshot ?? snapshot, times)}”`,
    snapshot.raftIndex === null ? "" : `index ${formatNumber(snapshot.raftIndex)}`,
    formatBytes(snapshot.archiveBytes),
  ].filter((part) => part !== "");
  return (
    <div className={classes.side}>
      <div className="t3 fs12">Snapshot</div>
      <div className={classes.name}>
        <b className="med">
          {name}, <span className="tn nowrap">{pointInTime(snapshot.takenAt, times)}</span>
        </b>
        {isStateName(snapshot.state) && <StateText state={snapshot.state} />}
      </div>
      <div className="fs12 t3">{facts.join(", ")}</div>
    </div>
  );
}

function isStateName(text: string): text is StateName {
  return Object.hasOwn(states, text);
}

function To({ review, onTarget }: Props) {
  const { preflight, target } = review;
  const [changing, setChanging] = useState(false);
  if (target === null || changing) {
    return (
      <div className={classes.side}>
        <Suspense fallback={<div className={classes.selectSpace} />}>
          <DatacenterSelect
            label="Target"
            value={target}
            except={target === null && review.isCopy ? review.snapshot : undefined}
            onChange={(to) => {
              setChanging(false);
              if (to !== null) onTarget(to);
            }}
          />
        </Suspense>
      </div>
    );
  }
  return (
    <div className={classes.side}>
      <div className="row between">
        <span className="t3 fs12">Target (live)</span>
        {review.can.allowed && (
          <UnstyledButton className={classes.change} onClick={() => setChanging(true)}>
            Change<span className="sr-only"> target</span>
          </UnstyledButton>
        )}
      </div>
      <div className={classes.name}>
        <b className="med">{datacenterLabel(target)}</b>
        {preflight !== undefined && <Health target={preflight.target} />}
      </div>
      <div className="fs12 t3">
        {preflight === undefined ? <>&nbsp;</> : <Live target={preflight.target} />}
      </div>
    </div>
  );
}

function Health({ target }: { target: Preflight["target"] }) {
  switch (target.state) {
    case "no_leader":
      return <StateText state="failed" word="No leader" />;
    case "unreachable":
      return <StateText state="failed" word="Unreachable" />;
    case "unknown":
      return (
        <StateText state="missing" word={target.problem === null ? "Not checked yet" : "Rate-limited"} />
      );
    case "ok": {
      const { serversHealthy: healthy, serversTotal: total } = target;
      if (healthy === null || total === null) return <StateText state="ok" word="Has a leader" />;
      return (
        <StateText
          state={healthy === total ? "ok" : "warning"}
          word={`${healthy}/${total} servers healthy`}
        />
      );
    }
    default:
      return target.state satisfies never;
  }
}

function Live({ target }: { target: Preflight["target"] }) {
  const rest = [
    target.raftIndex === null ? "" : `index ${formatNumber(target.raftIndex)}`,
    target.consulVersion === null ? "" : `Consul ${target.consulVersion}`,
  ].filter((part) => part !== "");
  if (target.leader === null) return <>{target.problem ?? "no leader"}</>;
  return (
    <>
      leader <span className="mono">{target.leaderName ?? target.leader}</span>
      {/* Two clusters can have the same node names, so the address says where the restore goes. */}
      {target.leaderName !== undefined && ` (${target.leader})`}
      {rest.length > 0 && `, ${rest.join(", ")}`}
    </>
  );
}
