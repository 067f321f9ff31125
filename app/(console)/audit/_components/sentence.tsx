import { Fragment } from "react";
import { Time } from "#app/_ui/text/time.tsx";
import type { AuditRow, AuditToken } from "#core/platform/audit/contract.ts";

const classes = { name: "med", code: "mono" } as const;

type Props = { entry: Pick<AuditRow, "sentence" | "token" | "deletedSnapshot"> };

/** Who did what. Each text from a user is isolated, so that its writing direction can't reorder the sentence. */
export function Sentence({ entry: { sentence, token, deletedSnapshot } }: Props) {
  return (
    <>
      {sentence.map(({ text, kind }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never move.
        <Fragment key={at}>
          {kind === "words" ? text : <bdi className={classes[kind]}>{text}</bdi>}
          {at === 0 && token !== null && <Creator token={token} />}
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

function Creator({ token: { creator } }: { token: AuditToken }) {
  if (creator === null) return " (created on the command line)";
  return (
    <>
      {" "}
      (created by <bdi className={classes.name}>{creator}</bdi>)
    </>
  );
}
