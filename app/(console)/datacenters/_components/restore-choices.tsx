"use client";

import { IconGitCompare, IconRestore } from "@tabler/icons-react";
import { useMutation } from "@tanstack/react-query";
import { Suspense } from "react";
import { unwrapped } from "#app/_client/action-result.ts";
import { whyNotRestorable } from "#app/_client/snapshot-facts.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { DifferencesFromNow } from "#app/(console)/comparisons/index.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { PickedSnapshot } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { compareWithNow } from "../actions.ts";
import { KnownParts } from "./known-parts.tsx";
import css from "./picked.module.css";

type Props = { picked: PickedSnapshot; dc: Datacenter; focus: DifferenceFocus; onChoose: () => void };

function compareWords({ within, changedIn, view }: DifferenceFocus): string {
  if (view === "lost") return "Lists the writes of this snapshot that the datacenter may have lost.";
  if (!within) return "Lists what was deleted or changed since this snapshot.";
  return changedIn === undefined
    ? "Lists the differences, and selects the key or folder you searched for."
    : "Lists the differences, and selects the folders, keys and record types of this change.";
}

/** The ways to restore the picked snapshot. A comparison makes Consul take a snapshot, so only the user starts it. */
export function RestoreChoices({ picked, dc, focus, onChoose }: Props) {
  const { snapshot, everythingText, showsAccident } = picked;
  const compare = useMutation({
    mutationFn: () => unwrapped(compareWithNow({ a: { snapshotId: snapshot.id }, b: dc })),
    onSuccess: onChoose,
  });
  const unusable = whyNotRestorable(snapshot);
  return (
    <>
      {compare.isSuccess ? (
        <Suspense>
          <DifferencesFromNow key={compare.data.id} id={compare.data.id} dc={dc} focus={focus} />
        </Suspense>
      ) : (
        <KnownParts preselects={focus.view !== "lost"} picked={picked} dc={dc} onChoose={onChoose} />
      )}
      <div className={css.way}>
        <p>{compareWords(focus)}</p>
        <GuardedButton
          permission="snapshot.take"
          scopes={[dc]}
          fullWidth
          reason={unusable}
          leftSection={<IconGitCompare aria-hidden />}
          loading={compare.isPending}
          onClick={() => compare.mutate()}
        >
          {compare.isSuccess ? "Compare again" : "Compare with now"}
        </GuardedButton>
        {compare.isError && <ErrorNote title="Could not start the comparison." error={compare.error} />}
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
