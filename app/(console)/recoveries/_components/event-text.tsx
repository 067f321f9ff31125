import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestoreEvent } from "#core/restore/partial/contract.ts";

/** `Undone by ada, 01:21:40 UTC. Reason: …`, without the parts that are unknown. */
export function EventText({
  verb,
  event: { byName, at, reason },
}: {
  verb: string;
  event: PartialRestoreEvent;
}) {
  return (
    <span>
      {verb}
      {byName !== null && (
        <>
          {" by "}
          <bdi>{byName}</bdi>
        </>
      )}
      , <Time at={at} />
      {reason !== null && (
        <>
          . Reason: <bdi>{reason}</bdi>
        </>
      )}
    </span>
  );
}
