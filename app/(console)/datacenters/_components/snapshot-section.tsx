"use client";

import { Button } from "@mantine/core";
import { IconGitCompare, IconRestore } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes, formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { PickedSnapshot } from "#core/monitoring/datacenters/contract.ts";
import { describeSnapshotOrigin } from "../_lib/snapshot-origin.ts";
import { actionButtonLooks } from "./action-button.tsx";
import css from "./rail.module.css";
import { SideTag } from "./side-tag.tsx";

type Props = {
  dc: Datacenter;
  picked: PickedSnapshot;
  side: "Before" | "After" | null;
  compareHref: string;
  /** More buttons for the heading. */
  tools: ReactNode;
  /** The missing records. */
  children: ReactNode;
};

/** A snapshot, and the ways to restore from it. A comparison makes Consul take a snapshot, so only the user starts it. */
export function SnapshotSection({ dc, picked, side, compareHref, tools, children }: Props) {
  const { snapshot, keys, warning, showsAccident } = picked;
  const name = `Snapshot from ${useTimeFormatters().exact(snapshot.takenAt)}`;
  const common = { scopes: [dc], size: "xs", reason: explainNotRestorable(snapshot) };
  return (
    <section className={css.uses} aria-label={name}>
      <header>
        <h3>{name}</h3>
        {side !== null && <SideTag side={side} />}
        <span className="grow" />
        <Button
          {...actionButtonLooks.link}
          component={Link}
          href={`/snapshots/${encodeURIComponent(snapshot.id)}`}
        >
          Details
        </Button>
        {tools}
      </header>
      <p>
        {side === "After" && "Includes the change. "}
        {describeSnapshotOrigin(snapshot)}
      </p>
      {children}
      <dl>
        {listFacts(snapshot, keys).map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div className={css.buttons}>
        <GuardedButton
          {...common}
          permission="snapshot.take"
          leftSection={<IconGitCompare aria-hidden />}
          href={compareHref}
        >
          Compare with now
        </GuardedButton>
        {!showsAccident && (
          <GuardedButton
            {...common}
            permission="restore.run"
            leftSection={<IconRestore aria-hidden />}
            href={`/restores/new?snapshot=${snapshot.id}`}
          >
            Restore everything…
          </GuardedButton>
        )}
      </div>
      {warning !== "" && <p className={css.after}>{warning}</p>}
    </section>
  );
}

const modeTexts = { consistent: "Consistent", stale: "Stale", file: null };

function listFacts(row: SnapshotRow, keys: number | null): [label: string, value: ReactNode][] {
  const facts: [string, ReactNode][] = [
    ["State", <StateText key="state" state={toSnapshotStateName(row)} />],
    ["Size", formatBytes(row.archiveBytes)],
    ["Keys", keys === null ? null : formatNumber(keys)],
    ["Mode", row.isFoundCopy ? "Unknown" : modeTexts[row.mode]],
    ["Leader", row.knownLeader === false ? "None known" : row.leader && (row.leaderName ?? row.leader)],
    ["Staleness", row.lastContactMs === null ? null : formatDuration(row.lastContactMs)],
  ];
  return facts.filter(([, value]) => value !== null);
}
