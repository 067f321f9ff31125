"use client";
import { Switch, Textarea } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useRef } from "react";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import type { ClusterDraft } from "#app/(console)/_cluster-settings/index.ts";
import type { FieldErrors } from "./cluster-fields.tsx";
import css from "./cluster-form.module.css";
import { WatchedFolderSuggestions } from "./suggested-folders.tsx";
import { WatchedFolderNotes } from "./watched-folder-notes.tsx";

type Props = {
  /** undefined: the cluster is new. */
  clusterId: string | undefined;
  draft: ClusterDraft;
  onChange: (draft: ClusterDraft) => void;
  errors: FieldErrors;
};

const typingPauseMs = 500;

/** When missing records raise an alert. */
export function LossAlertFields({ clusterId, draft, onChange, errors }: Props) {
  const { removalPercent, watchedFolders } = draft;
  const folders = useRef<HTMLTextAreaElement>(null);
  const [typedFolders] = useDebouncedValue(watchedFolders, typingPauseMs);
  return (
    <>
      <WholeNumberInput
        label="Alert when records are removed"
        description={
          removalPercent === 0
            ? "Off. Enter a percentage to turn it on."
            : `A loss is critical when the number of keys, nodes, services, ACL records or config entries drops below ${removalPercent}% of normal. Enter 0 to turn this off.`
        }
        w="100%"
        value={removalPercent}
        error={errors.removalPercent}
        min={0}
        max={100}
        suffix="%"
        onChange={(value) => onChange({ ...draft, removalPercent: value })}
      />
      <Textarea
        ref={folders}
        label="Watched folders"
        description="Losing any key in these folders raises a critical alert. One folder per line, up to 20."
        value={watchedFolders}
        error={errors.watchedFolders}
        rows={Math.min(6, Math.max(1, watchedFolders.split("\n").length))}
        placeholder="config/"
        spellCheck={false}
        autoCapitalize="none"
        classNames={{ input: css.pem ?? "" }}
        onChange={(event) => onChange({ ...draft, watchedFolders: event.currentTarget.value })}
      />
      {clusterId !== undefined && <WatchedFolderNotes clusterId={clusterId} folders={typedFolders} />}
      {clusterId !== undefined && removalPercent > 0 && (
        <WatchedFolderSuggestions
          field={folders}
          clusterId={clusterId}
          watched={watchedFolders}
          onChange={(watched) => onChange({ ...draft, watchedFolders: watched })}
        />
      )}
      <Switch
        label="Check for deletions between snapshots"
        description="Reads key and record names from Consul about once a minute."
        checked={draft.liveCheck}
        onChange={(event) => onChange({ ...draft, liveCheck: event.currentTarget.checked })}
      />
    </>
  );
}
