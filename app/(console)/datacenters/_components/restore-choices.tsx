"use client";

import { IconGitCompare, IconRestore } from "@tabler/icons-react";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { PickedSnapshot } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { MissingRecordsForm } from "./missing-records-form.tsx";
import css from "./picked-snapshot-panel.module.css";

type Props = { picked: PickedSnapshot; dc: Datacenter; focus: DifferenceFocus; onChoose: () => void };

function describeComparison({ within, changedIn, view }: DifferenceFocus): string {
  if (view === "lost") return "Lists the writes of this snapshot that the datacenter may have lost.";
  if (!within) return "Lists what was deleted or changed since this snapshot.";
  return changedIn === undefined
    ? "Lists the differences, and selects the key or folder you searched for."
    : "Lists the differences, and selects the folders, keys and record types of this change.";
}

/** The ways to restore the picked snapshot. A comparison makes Consul take a snapshot, so only the user starts it. */
export function RestoreChoices({ picked, dc, focus, onChoose }: Props) {
  const { snapshot, everythingText, showsAccident } = picked;
  const unusable = explainNotRestorable(snapshot);
  return (
    <>
      <MissingRecordsForm preselects={focus.view !== "lost"} picked={picked} dc={dc} onChoose={onChoose} />
      <div className={css.way}>
        <p>{describeComparison(focus)}</p>
        <GuardedButton
          permission="snapshot.take"
          scopes={[dc]}
          fullWidth
          reason={unusable}
          leftSection={<IconGitCompare aria-hidden />}
          href={buildDifferencesHref(snapshot.id, dc, focus)}
        >
          Compare with now
        </GuardedButton>
      </div>
      <div className={css.way}>
        <p>{everythingText}</p>
        {!showsAccident && (
          <GuardedButton
            permission="restore.run"
            scopes={[dc]}
            fullWidth
            reason={unusable}
            leftSection={<IconRestore aria-hidden />}
            href={`/restores/new?snapshot=${snapshot.id}`}
          >
            Restore everything…
          </GuardedButton>
        )}
      </div>
    </>
  );
}
