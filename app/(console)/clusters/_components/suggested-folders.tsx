"use client";
import { Button, Group, Input } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { RefObject } from "react";
import { apiQuery } from "#app/_client/requests/api-query.ts";
import type { FolderSuggestions as SuggestedFoldersResponse } from "#core/inspect/changes/contract.ts";
import { toWatchedPrefixes } from "#core/inspect/changes/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

type Props = {
  clusterId: string;
  watched: string;
  onChange: (watched: string) => void;
  /** The field with the folders. */
  field: RefObject<HTMLElement | null>;
};

/** Offers to watch the folders whose loss a larger folder would hide. */
export function WatchedFolderSuggestions({ clusterId, watched, onChange, field }: Props) {
  const { data } = useQuery(
    apiQuery<SuggestedFoldersResponse>("clusters", "/suggested-folders", {
      input: { clusterId },
      every: false,
    }),
  );
  const lines = watched
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  const prefixes = toWatchedPrefixes(lines);
  const open =
    data?.folders.filter(
      ({ folder }) => !prefixes.some((prefix) => [prefix, `${prefix}/`].includes(folder)),
    ) ?? [];
  if (open[0] === undefined) return null;
  return (
    <div>
      <Input.Description mb={6} style={{ overflowWrap: "anywhere" }}>
        Most keys are in <code>{open[0].hiddenBy}</code>, so deleting these folders wouldn't raise a critical
        alert.
      </Input.Description>
      <Group gap={6}>
        {open.map(({ folder, keys }) => (
          <Button
            key={folder}
            variant="default"
            size="compact-sm"
            maw="100%"
            leftSection={<IconPlus size={14} aria-hidden />}
            aria-label={`Watch ${folder}, ${formatCountWithNoun(keys, "key")}`}
            onClick={({ currentTarget }) => {
              // The clicked button disappears, so the focus has to move.
              const neighbor = currentTarget.nextElementSibling ?? currentTarget.previousElementSibling;
              (neighbor instanceof HTMLElement ? neighbor : field.current)?.focus();
              onChange([...lines, folder].join("\n"));
            }}
          >
            {folder}
          </Button>
        ))}
      </Group>
    </div>
  );
}
