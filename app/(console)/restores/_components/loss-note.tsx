"use client";

import { Button } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { differencesHref, waysHref } from "#app/_client/restore-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { foreignSource } from "#app/_ui/restores/foreign-source.ts";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import { isTargetEmpty } from "../_lib/preflight-words.ts";
import type { ReviewState } from "./use-review.ts";

type Props = { review: ReviewState; snapshot: { id: string; takenAt: string }; name: string };

/** What a full restore does to the target, with the way to a partial one. */
export function LossNote({ review: { preflight, target, snapshot: label }, snapshot, name }: Props) {
  const time = pointInTime(snapshot.takenAt, useTimes());
  const source = foreignSource(preflight?.origin);
  const from = source === null ? time : `${source}, as of ${time}`;
  if (isTargetEmpty(preflight))
    return (
      <Note title={`The preflight found ${name} empty.`}>
        The restore fills it with all data from {from}.
      </Note>
    );
  // The other ways on the snapshot's page lead into the snapshot's own datacenter.
  const isOwn =
    target === null || (target.clusterId === label?.clusterId && target.datacenter === label.datacenter);
  return (
    <Note
      tone="bad"
      icon={IconAlertTriangle}
      title={`A restore replaces all data in ${name}.`}
      action={
        <Button
          size="xs"
          component={Link}
          href={isOwn ? waysHref(snapshot.id) : differencesHref(snapshot.id, target)}
        >
          Restore selected…
        </Button>
      }
    >
      KV, catalog, ACLs, sessions, prepared queries and config entries are all{" "}
      {source === null ? "reset to" : "replaced by those from"} {from}.
    </Note>
  );
}
