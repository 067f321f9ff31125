"use client";

import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { removedUnknownText } from "#core/restore/full/names.ts";

/** What a restore has really removed, which can be more than its preflight showed. */
export function RemovedNote({ row }: { row: RestoreDetail }) {
  const { state, removed, safetySnapshot } = row;
  if (state !== "succeeded") return null;
  const title = removed?.text ?? removedUnknownText;
  const isHarmless = removed !== null && removed.count + removed.reverted === 0;
  if (removed?.wasEmpty && !isHarmless)
    return (
      <Note title={title}>
        The datacenter was empty, so these are usually the records that new servers start with.
      </Note>
    );
  if (isHarmless || safetySnapshot?.state !== "verified") return <Note title={title} />;
  return (
    <Note
      tone={removed?.count === 0 ? "idle" : "warn"}
      title={title}
      action={
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          size="xs"
          href={buildDifferencesHref(safetySnapshot.id)}
        >
          Select records to restore…
        </GuardedButton>
      }
    >
      The previous data is in the safety snapshot.
    </Note>
  );
}
