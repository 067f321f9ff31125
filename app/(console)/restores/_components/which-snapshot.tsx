"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { datacenterPageQuery } from "#app/_client/verdict-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useNow } from "#app/_ui/text/time.tsx";
import type { Datacenter } from "#core/kernel/permission.ts";
import { newRestoreHref } from "#core/restore/full/names.ts";

type Props = { dc: Datacenter; snapshotId: string; hasNewServers: boolean };

/** Says why the form doesn't have the latest snapshot, or that its snapshot may be from after an accident. */
export function WhichSnapshot({ dc, snapshotId, hasNewServers }: Props) {
  const now = useNow(60_000);
  const choice = useQuery(datacenterPageQuery(dc)).data?.toRestore;
  if (!choice?.complete) return null;
  const isComplete = snapshotId === choice.complete.id;
  const [name, other] = isComplete ? ["latest", choice.latest] : ["complete", choice.complete];
  return (
    <Note
      tone={isComplete && choice.pick === "complete" ? "idle" : "warn"}
      title={`This ${isComplete ? "is" : "isn't"} the last complete snapshot.`}
      action={
        <Button size="xs" component={Link} href={newRestoreHref(other.id, hasNewServers)}>
          Use the {name} one
        </Button>
      }
    >
      {choice.reason} The {name} one is of {pointInTime(other.takenAt, now)}, and has {other.countsText}.
    </Note>
  );
}
