import { Fragment } from "react";
import { withQuery } from "#app/_client/url/with-query.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { SnapshotNote } from "#app/_ui/text/snapshot-note.tsx";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { AuditRow, AuditToken, Mentions } from "#core/platform/audit/contract.ts";
import { secretActions } from "#core/platform/audit/names.ts";

const classes = { name: "med", code: "mono" } as const;

type Props = { entry: Pick<AuditRow, "sentence" | "token" | "deletedSnapshot" | "mentions"> };

/** Who did what. Each text from a user is isolated, so that its writing direction can't reorder the sentence. */
export function AuditEntrySentence({ entry: { sentence, token, deletedSnapshot, mentions } }: Props) {
  return (
    <>
      {sentence.map(({ text, kind }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never move.
        <Fragment key={index}>
          {kind === "words" ? (
            text
          ) : (
            <TextWithSnapshotLinks
              text={text}
              className={classes[kind]}
              snapshots={mentions.snapshots}
              hasNoun={sentence[index - 1]?.text.endsWith("snapshot ") === true}
            />
          )}
          {index === 0 && token !== null && <Creator token={token} />}
        </Fragment>
      ))}
      {deletedSnapshot !== null && (
        <>
          , taken <Time at={deletedSnapshot.takenAt} as="title" />
        </>
      )}
    </>
  );
}

type NamedProps = { text: string; className: string; snapshots: Mentions["snapshots"]; hasNoun: boolean };

/** Replaces the IDs of snapshots by their times, with links. A deleted snapshot keeps its ID. */
function TextWithSnapshotLinks({ text, className, snapshots, hasNoun }: NamedProps) {
  const times = useTimeFormatters();
  const pieces = text.split(/(s-\w+)/).map((piece, index) => {
    const snapshot = snapshots.find(({ id }) => id === piece);
    if (snapshot === undefined) return piece;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never move.
      <Link key={index} className="link" href={`/snapshots/${piece}`} title={piece}>
        {hasNoun ? "" : "snapshot "}
        {times.exact(snapshot.takenAt)}
      </Link>
    );
  });
  return <bdi className={snapshots.some(({ id }) => id === text) ? undefined : className}>{pieces}</bdi>;
}

/** The reason of an entry, in which a restore is a link. */
export function AuditEntryReason({
  entry: { reason, mentions },
}: {
  entry: Pick<AuditRow, "reason" | "mentions">;
}) {
  return <SnapshotNote row={{ note: reason ?? "", noteRestoredTo: mentions.restoredTo ?? undefined }} />;
}

/** For `restore.send`. Snapkeep doesn't track which of the target's snapshots have the data. */
export function SentSecrets({ mentions: { sentToClusterId } }: { mentions: Mentions }) {
  return (
    <span className="t2">
      The target's later snapshots have these secrets, too.{" "}
      <Link
        className="link"
        href={withQuery("/audit", { cluster: sentToClusterId ?? undefined, action: secretActions })}
      >
        Who accessed them
      </Link>{" "}
    </span>
  );
}

function Creator({ token: { creator } }: { token: AuditToken }) {
  if (creator === null) return " (created on the command line)";
  return (
    <>
      {" "}
      (created by <bdi className={classes.name}>{creator}</bdi>)
    </>
  );
}
