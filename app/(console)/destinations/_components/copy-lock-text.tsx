import { Time, useNow } from "#app/_ui/text/time.tsx";
import type { CopyPage } from "#core/backup/destinations/contract.ts";

type Props = { copy: Pick<CopyPage["rows"][number], "lockedUntil" | "isLockFinal"> };

/** Until when a copy can't be deleted, and who can still override the lock. */
export function CopyLockText({ copy: { lockedUntil, isLockFinal } }: Props) {
  const now = useNow(3_600_000);
  if (lockedUntil === null || Date.parse(lockedUntil) <= now) return null;
  return (
    <>
      Can't be deleted before <Time at={lockedUntil} as="day" />, not even by Snapkeep.
      {!isLockFinal && " Only users with permission to bypass the Object Lock can delete it earlier."}{" "}
    </>
  );
}
