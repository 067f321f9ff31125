import { Link } from "#app/_ui/controls/link.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import { renderSnapshotLeader, renderSnapshotStaleness } from "#app/(console)/snapshots/index.ts";
import type { Week } from "#core/monitoring/datacenters/contract.ts";
import css from "./cards.module.css";

/** The age of the latest snapshot, with the staleness and the leader that were recorded with it. */
export function LatestFacts({ snapshot }: { snapshot: Week["latest"] }) {
  return (
    <dl className={css.latest}>
      <dt>Latest snapshot{snapshot?.state === "stale" && " (stale)"}</dt>
      <dd>
        {snapshot === null ? (
          "None"
        ) : (
          <Link href={`/snapshots/${snapshot.id}`} prefetch={false}>
            <Ago at={snapshot.takenAt} suffix=" ago" />
          </Link>
        )}
      </dd>
      <dt>Staleness</dt>
      <dd>{(snapshot && renderSnapshotStaleness(snapshot)) ?? unknownText}</dd>
      <dt>Leader at the time</dt>
      <dd>{(snapshot && renderSnapshotLeader(snapshot)) ?? unknownText}</dd>
    </dl>
  );
}
