import { Link } from "../controls/link.tsx";
import { Note } from "../status/note.tsx";

/** Says that the list shows only one snapshot, and links to all. */
export function SnapshotFilterNote({
  what,
  snapshotId,
  href,
}: {
  what: string;
  snapshotId: string;
  href: string;
}) {
  return (
    <Note
      action={
        <Link className="link" href={href}>
          Show all
        </Link>
      }
    >
      Only {what} of{" "}
      <Link className="link mono" href={`/snapshots/${snapshotId}`}>
        {snapshotId}
      </Link>
      .
    </Note>
  );
}
